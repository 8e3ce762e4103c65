using System.Security.Cryptography;
using System.Text;
using Ecom.Shops.Privacy;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Storage.Erasure;

/// <summary>
/// Stores erased ids as keyed hashes in the table <c>erased_ids</c>. It is checked before any data about an id is
/// written.
/// </summary>
public sealed class ErasedIds(IOptions<PrivacyOptions> options)
{
    private readonly byte[] _key = Convert.FromBase64String(options.Value.HashKey);

    /// <summary>Records ids as erased in the connection's open transaction.</summary>
    public async Task RecordAsync(
        NpgsqlConnection connection, IReadOnlyCollection<string> ids, CancellationToken cancellation)
    {
        // A transaction is listed as running only once it has an id, so it must get one before it reads its position.
        const string Sql = """
            select pg_current_xact_id();
            insert into erased_ids (id_hash)
            select distinct * from unnest(@Hashes)
            on conflict (id_hash) do update set position = excluded.position
            """;

        await connection.ExecuteAsync(Sql, new { Hashes = ComputeHashes(ids) }, cancellation);
    }

    /// <summary>Records that all data about erased ids has been deleted, and when that was requested.</summary>
    public Task FinishAsync(
        NpgsqlConnection connection, string[] ids, DateTimeOffset requestedAt, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            """
            update erased_ids set finished_at = now(), requested_at = greatest(requested_at, @At)
            where id_hash in (select id_hash from erased_ids where id_hash = any(@Hashes) order by 1 for update)
            """,
            new { Hashes = ComputeHashes(ids), At = requestedAt.UtcDateTime },
            cancellation);

    /// <summary>Returns when the latest finished erasure of an id was requested, and when it finished.</summary>
    public async Task<ErasureStatus> ReadStatusAsync(
        NpgsqlDataSource database, string id, CancellationToken cancellation)
    {
        var (finishedAt, requestedAt) = await database.QuerySingleOrDefaultAsync<(DateTime?, DateTime?)>(
            "select finished_at, requested_at from erased_ids where id_hash = @Hash",
            new { Hash = ComputeHashes([id])[0] },
            cancellation);
        return new ErasureStatus(finishedAt) { RequestedAt = requestedAt };
    }

    /// <summary>Replaces erased ids with erased periods, so that only their old events are rejected.</summary>
    public Task ReinstateAsync(NpgsqlConnection connection, Reinstatement request, CancellationToken cancellation)
    {
        const string Sql = """
            with lifted as (
                delete from erased_ids
                where (id_hash = any(@Hashes) or requested_at = any(@Erasures)) and (requested_at > @At) is not true
                returning id_hash
            ), periods as (
                insert into erased_periods select id_hash, @Beginning, @Until from lifted on conflict do nothing
            )
            insert into reinstated_ids as known (id_hash, reinstated_at) select id_hash, @At from lifted
            on conflict (id_hash) do update
            set reinstated_at = greatest(known.reinstated_at, @At), position = excluded.position
            """;

        var values = new
        {
            Hashes = ComputeHashes(request.Ids),
            Erasures = Array.ConvertAll(request.Erasures, time => time.UtcDateTime),
            ErasedSet.Beginning,
            Until = request.ErasedUntil.UtcDateTime,
            At = request.At.UtcDateTime,
        };
        return connection.ExecuteAsync(Sql, values, cancellation);
    }

    /// <summary>Returns whether one of the ids has been reinstated since an erasure was requested.</summary>
    public Task<bool> IsReinstatedAsync(
        NpgsqlDataSource database, string[] ids, DateTimeOffset requestedAt, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<bool>(
            "select exists (select from reinstated_ids where id_hash = any(@Hashes) and reinstated_at >= @At)",
            new { Hashes = ComputeHashes(ids), At = requestedAt.UtcDateTime },
            cancellation);

    /// <summary>Records an erased customer's period on a shared browser, in the open transaction.</summary>
    public Task RecordPeriodAsync(
        NpgsqlConnection connection,
        string browser,
        DateTimeOffset from,
        DateTimeOffset until,
        CancellationToken cancellation) => connection.ExecuteAsync(
            "insert into erased_periods values (@Hash, @from, @until) on conflict do nothing",
            new { Hash = ComputeHashes([browser])[0], from, until },
            cancellation);

    /// <summary>Finds which of the ids were erased. Null and empty ids are ignored.</summary>
    public async Task<ErasedSet> FindAsync(
        NpgsqlConnection connection, IEnumerable<string?> ids, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection);
        var lookup = AddLookup(batch, ids);
        if (lookup.IsEmpty)
        {
            return new ErasedSet([], []);
        }

        await using var reader = await batch.ExecuteReaderAsync(cancellation);
        return await lookup.ReadAsync(reader, cancellation);
    }

    /// <summary>Returns the time of erasure for each of the ids that was erased.</summary>
    public async Task<Dictionary<string, DateTime>> FindTimesAsync(
        NpgsqlConnection connection, IEnumerable<string> ids, CancellationToken cancellation)
    {
        const string Sql =
            "select array_position(@Hashes, id_hash), erased_at from erased_ids where id_hash = any(@Hashes)";

        string[] distinctIds = [.. ids.Distinct()];
        var rows = distinctIds.Length == 0 ? [] : await connection.QueryAsync<(int Position, DateTime At)>(
            Sql, new { Hashes = ComputeHashes(distinctIds) }, cancellation);
        return rows.ToDictionary(row => distinctIds[row.Position - 1], row => row.At);
    }

    /// <summary>Adds the lookup of erased ids to a batch.</summary>
    /// <returns>An object that reads the result once the reader is positioned on it.</returns>
    public ErasedLookup AddLookup(NpgsqlBatch batch, IEnumerable<string?> ids)
    {
        const string Sql = """
            select array_position($1, id_hash), null, null from erased_ids where id_hash = any($1)
            union all
            select array_position($1, id_hash), starts_at, ends_at from erased_periods where id_hash = any($1)
            """;

        string[] distinctIds = [.. ids.OfType<string>().Where(id => id.Length > 0).Distinct()];
        batch.Add(Sql, new NpgsqlParameter<byte[][]> { TypedValue = ComputeHashes(distinctIds) });
        return new ErasedLookup(distinctIds);
    }

    /// <summary>Returns the hash under which an id would be recorded, in hex.</summary>
    public string GetHash(string id) => Convert.ToHexStringLower(ComputeHashes([id])[0]);

    // Initializing the key takes several times as long as hashing an id with it.
    private byte[][] ComputeHashes(IEnumerable<string> ids)
    {
        using var hash = IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, _key);
        return [.. ids.Select(id =>
        {
            hash.AppendData(Encoding.UTF8.GetBytes(id));
            return hash.GetHashAndReset();
        })];
    }
}

/// <summary>A pending lookup of which ids were erased.</summary>
public sealed class ErasedLookup(string[] ids)
{
    /// <summary>Whether there are no ids to look up.</summary>
    internal bool IsEmpty => ids.Length == 0;

    /// <summary>Reads the lookup's result set without advancing to the next one.</summary>
    public async Task<ErasedSet> ReadAsync(NpgsqlDataReader reader, CancellationToken cancellation)
    {
        var erased = new HashSet<string>();
        var periods = new List<(string, DateTimeOffset, DateTimeOffset)>();
        while (await reader.ReadAsync(cancellation))
        {
            var id = ids[reader.GetInt32(0) - 1];
            if (reader.IsDBNull(1))
            {
                erased.Add(id);
            }
            else
            {
                periods.Add((id, reader.GetDateTime(1), reader.GetDateTime(2)));
            }
        }

        return new ErasedSet(erased, periods);
    }
}
