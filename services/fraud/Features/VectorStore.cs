using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Features;

/// <summary>
/// Converts vectors to and from their packed form in <c>decisions</c>. Their names are stored once in
/// <c>vector_names</c>.
/// </summary>
/// <remarks>Decisions from releases before the packed form store their vector as JSON.</remarks>
internal sealed class VectorStore(NpgsqlDataSource database)
{
    // Name lists never change and there is only one per feature change, so they are cached indefinitely.
    private readonly ConcurrentDictionary<VectorNames, int> _numbers = new();
    private readonly ConcurrentDictionary<int, VectorNames> _names = new();
    private VectorNames? _jsonNames;

    /// <summary>Returns the packed form of a vector, after storing its names.</summary>
    public async ValueTask<byte[]> PackAsync(NamedVector vector, CancellationToken cancellation)
    {
        if (!_numbers.TryGetValue(vector.Names, out var number))
        {
            _numbers[vector.Names] = number = await SaveAsync(vector.Names, cancellation);
        }

        return PackedVector.Pack(number, vector.Values);
    }

    /// <summary>Reads a stored vector from either of its two forms.</summary>
    /// <param name="packed">The <c>packed_vector</c> column.</param>
    /// <param name="json">The <c>vector</c> column, used if the packed form is null.</param>
    /// <param name="cancellation">Cancels the lookup of names.</param>
    public async ValueTask<NamedVector> ReadAsync(byte[]? packed, string? json, CancellationToken cancellation)
    {
        if (packed is null)
        {
            return FromJson(json ?? "{}");
        }

        var number = PackedVector.ReadNamesId(packed);
        if (!_names.TryGetValue(number, out var names))
        {
            _names[number] = names = await FindAsync(number, cancellation);
        }

        return new NamedVector(names, PackedVector.Unpack(packed, names.All.Count));
    }

    // Rows from one release have the same names, so they share one instance.
    private NamedVector FromJson(string json)
    {
        var numbers = JsonSerializer.Deserialize<Dictionary<string, double?>>(json)!;
        var names = _jsonNames is { } known && known.All.SequenceEqual(numbers.Keys)
            ? known
            : _jsonNames = new VectorNames([.. numbers.Keys]);
        return new NamedVector(names, [.. numbers.Values.Select(value => value ?? double.NaN)]);
    }

    private async Task<int> SaveAsync(VectorNames names, CancellationToken cancellation)
    {
        const string Sql = """
            insert into vector_names (digest, names) values (@digest, @all) on conflict (digest) do nothing;
            select number from vector_names where digest = @digest;
            """;

        string[] all = [.. names.All];
        var digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', all))));
        return await database.ExecuteScalarAsync<int>(Sql, new { digest, all }, cancellation);
    }

    private async Task<VectorNames> FindAsync(int number, CancellationToken cancellation)
    {
        var names = await database.QuerySingleAsync<string[]>(
            "select names from vector_names where number = @number", new { number }, cancellation);

        // Vectors with the current layout can be copied as a block by bulk readers. Others are copied name by name.
        var shape = PaymentVector.Shape;
        return new VectorNames(names, names.Take(shape.All.Count).SequenceEqual(shape.All) ? shape : null);
    }
}
