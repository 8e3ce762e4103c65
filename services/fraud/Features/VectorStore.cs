using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Features;

/// <summary>
/// Converts vectors to and from their packed form in <c>decisions</c>. Their names are stored once in
/// <c>vector_names</c>.
/// </summary>
internal sealed class VectorStore(NpgsqlDataSource database)
{
    // Name lists never change and there is only one per feature change, so they are cached indefinitely.
    private readonly ConcurrentDictionary<VectorNames, int> _numbers = new();
    private readonly ConcurrentDictionary<int, VectorNames> _names = new();

    /// <summary>Returns the packed form of a vector, after storing its names.</summary>
    public async ValueTask<byte[]> PackAsync(NamedVector vector, CancellationToken cancellation)
    {
        if (!_numbers.TryGetValue(vector.Names, out var number))
        {
            _numbers[vector.Names] = number = await SaveAsync(vector.Names, cancellation);
        }

        return PackedVector.Pack(number, vector.Values);
    }

    /// <summary>Reads the column <c>packed_vector</c>.</summary>
    public async ValueTask<NamedVector> ReadAsync(byte[]? packed, CancellationToken cancellation)
    {
        if (packed is null)
        {
            return new NamedVector(new VectorNames([]), []);
        }

        var number = PackedVector.ReadNamesId(packed);
        if (!_names.TryGetValue(number, out var names))
        {
            _names[number] = names = await FindAsync(number, cancellation);
        }

        return new NamedVector(names, PackedVector.Unpack(packed, names.All.Count));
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
