using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Npgsql;

namespace Ecom.Cli.Backup;

/// <summary>Carries a shop's API keys over to its restored database, so that revoked keys stay revoked.</summary>
internal static class KeptKeys
{
    public static async Task CopyAsync(
        NpgsqlConnection current, NpgsqlConnection restored, InstanceDirectory instance, CancellationToken cancellation)
    {
        if (!await StoredKeyReader.HasTableAsync(current, cancellation))
        {
            return;
        }

        // In an older backup, only the key file can revoke a key.
        if (!await StoredKeyReader.HasTableAsync(restored, cancellation))
        {
            var stored = await StoredKeyReader.ReadAsync(current, cancellation);
            ApiKeyFile.Remove(instance, [.. stored.Where(key => !key.Value).Select(key => key.Key)]);
            return;
        }

        await CopyRowsAsync("console.api_keys", "sha256", "true");

        // A service uses its copy until the console has started. The empty copy of a new database adds nothing.
        var services = await StoredServices.ListAsync(current, cancellation);
        foreach (var service in services.Intersect(await StoredServices.ListAsync(restored, cancellation)))
        {
            await CopyRowsAsync($"{service.Schema}.shared_settings", "name", "name = 'keys' and value <> '[]'");
        }

        async Task CopyRowsAsync(string table, string key, string condition)
        {
            await using var read = new NpgsqlCommand(
                $"select coalesce(json_agg(kept), '[]') from {table} kept where {condition}", current);
            var rows = $"json_populate_recordset(null::{table}, @rows::json)";
            await using var write = new NpgsqlCommand(
                $"""
                delete from {table} where {key} in (select {key} from {rows});
                insert into {table} select * from {rows}
                """,
                restored);
            write.Parameters.AddWithValue("rows", (await read.ExecuteScalarAsync(cancellation))!);
            await write.ExecuteNonQueryAsync(cancellation);
        }
    }
}
