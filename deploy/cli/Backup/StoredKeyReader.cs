using Npgsql;

namespace Ecom.Cli.Backup;

/// <summary>Reads the API keys that the console has stored, also while it is stopped.</summary>
internal static class StoredKeyReader
{
    /// <summary>Returns by hash whether a key is active. Active keys of the key file are left out.</summary>
    public static async Task<Dictionary<string, bool>> ReadAsync(
        NpgsqlConnection connection, CancellationToken cancellation)
    {
        const string Sql = """
            select sha256, is_active
            from console.api_keys, lateral (
                select revoked_at is null and coalesce(expires_at > now(), true) as is_active) state
            where not (from_file and is_active)
            """;

        var keys = new Dictionary<string, bool>();
        if (await HasTableAsync(connection, cancellation))
        {
            await using var command = new NpgsqlCommand(Sql, connection);
            await using var rows = await command.ExecuteReaderAsync(cancellation);
            while (await rows.ReadAsync(cancellation))
            {
                keys[rows.GetString(0)] = rows.GetBoolean(1);
            }
        }

        return keys;
    }

    /// <summary>Returns false for a new database, and for one of a version that had only the key file.</summary>
    public static async Task<bool> HasTableAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand("select to_regclass('console.api_keys') is not null", connection);
        return await command.ExecuteScalarAsync(cancellation) is true;
    }
}
