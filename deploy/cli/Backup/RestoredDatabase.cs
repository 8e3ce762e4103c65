using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Npgsql;

namespace Ecom.Cli.Backup;

/// <summary>
/// Restores a backup into a temporary database, which replaces the shop's database once it is complete.
/// </summary>
/// <param name="administrator">Npgsql connection string of a role that may create databases and roles.</param>
/// <param name="owners">Schemas with their owners.</param>
internal sealed class RestoredDatabase(string administrator, IReadOnlyList<SchemaOwner> owners)
{
    private const string Unfinished = EcomSystem.Database + "_unfinished";
    private static readonly TimeSpan _reportInterval = TimeSpan.FromSeconds(2);

    /// <summary>Returns the number of events in the shop's database; null if there is no shop.</summary>
    public async Task<long?> CountEventsAsync(CancellationToken cancellation)
    {
        try
        {
            await using var connection = await OpenAsync(EcomSystem.Database, cancellation);
            return await CountAsync(connection, cancellation);
        }
        catch (PostgresException none) when (none.SqlState
            is PostgresErrorCodes.InvalidCatalogName or PostgresErrorCodes.UndefinedTable
            or PostgresErrorCodes.InvalidSchemaName)
        {
            return null;
        }
    }

    /// <summary>Loads the backup without changing the shop's database.</summary>
    /// <returns>The number of messages queued for republishing.</returns>
    /// <exception cref="SetupException">The backup cannot be loaded. The temporary database is dropped.</exception>
    public async Task<long> LoadAsync(
        string folder, BackupManifest backup, Action<string> report, CancellationToken cancellation)
    {
        await DropAsync(Unfinished, cancellation);
        try
        {
            await ReadAsync(folder, backup, report, cancellation);
            await using var restored = await OpenAsync(Unfinished, cancellation);
            if (await CountAsync(restored, cancellation) is var events && events != backup.Events)
            {
                throw new SetupException($"{events:N0} events were restored, but the backup has {backup.Events:N0}.");
            }

            report("preparing tables and messages");
            await RunAsync(restored, "analyze", cancellation);
            await ResetServerStateAsync(restored, cancellation);
            await AdvanceLogPositionAsync(restored, cancellation);
            return await new MessageRecovery(restored, backup.TakenAt).RepublishAsync(cancellation);
        }
        catch
        {
            await DropAsync(Unfinished, CancellationToken.None);
            throw;
        }
    }

    /// <summary>Copies the API keys from the shop's database to the restored one.</summary>
    public async Task KeepKeysAsync(InstanceDirectory instance, Action<string> report, CancellationToken cancellation)
    {
        await using var current = await OpenAsync(EcomSystem.Database, cancellation);
        await using var restored = await OpenAsync(Unfinished, cancellation);
        try
        {
            await KeptKeys.CopyAsync(current, restored, instance, cancellation);
        }
        catch (PostgresException failure)
        {
            // Damage to the shop's database may be the reason for the restore.
            report($"changes to API keys since the backup may be lost ({failure.MessageText}): check ./ecom keys");
        }
    }

    /// <summary>Drops the shop's database and replaces it with the restored one.</summary>
    public async Task ActivateAsync(CancellationToken cancellation)
    {
        await DropAsync(EcomSystem.Database, cancellation);
        await using var server = await OpenAsync("postgres", cancellation);
        await RunAsync(server, $"alter database {Unfinished} rename to {EcomSystem.Database}", cancellation);
    }

    private async Task ReadAsync(
        string folder, BackupManifest backup, Action<string> report, CancellationToken cancellation)
    {
        await ServiceDatabase.EnsureAsync(administrator, Unfinished, owners, cancellation);
        await using var connection = await OpenAsync(Unfinished, cancellation);
        if (connection.PostgreSqlVersion.Major < backup.PostgresVersion)
        {
            throw new SetupException(
                $"The backup is from PostgreSQL {backup.PostgresVersion}, but this server has version "
                + $"{connection.PostgreSqlVersion.Major}. Restore it into one that is not older.");
        }

        await ServiceDatabase.EnsureRolesAsync(connection, backup.Grantees, cancellation);

        // The dump recreates the schemas.
        await RunAsync(
            connection, string.Concat(owners.Select(owner => $"drop schema {owner.Schema};")), cancellation);
        report($"reading {backup.Events:N0} events, tables of {backup.TableBytes / 1e6:N0} MB");
        var reading = new PostgresTools(administrator).RestoreAsync(
            Unfinished, Path.Combine(folder, BackupManifest.Database), cancellation);
        while (await Task.WhenAny(reading, Task.Delay(_reportInterval, cancellation)) != reading)
        {
            await using var size = new NpgsqlCommand("select pg_database_size(current_database())", connection);
            report($"tables and indexes: {(long)(await size.ExecuteScalarAsync(cancellation))! / 1e6:N0} MB");
        }

        await reading;

        // A dump does not include the right to connect to its database.
        await new BiLogin(connection).EnsureRoleAsync(cancellation);
    }

    // Queues must be bound again before anything is published, and the Redis state must be rebuilt.
    private static async Task ResetServerStateAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        foreach (var schema in (await StoredServices.ListAsync(connection, cancellation)).Select(one => one.Schema))
        {
            await RunAsync(
                connection, $"delete from {schema}.outbox_subscribers; delete from {schema}.leases", cancellation);
        }

        foreach (var schema in Rebuild.Comparable.Select(service => service.Replace('-', '_')))
        {
            await RunAsync(
                connection, $"update {schema}.generations set lost_at = now() where state = 'active'", cancellation);
        }
    }

    // Log readers may have advanced past the backup. As in ingestion's LogOffsetWriter, new entries are numbered from
    // the microseconds since 1970, which is beyond every cursor.
    private static Task AdvanceLogPositionAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        const string Sql = """
            do $do$ begin
                -- The first release lacks the function; ingestion adds it.
                if to_regprocedure('ingestion.log_transaction(xid8)') is null then
                    return;
                end if;
                execute format(
                    'create or replace function ingestion.log_transaction(id xid8) returns xid8 language sql immutable '
                        || 'as %L',
                    format('select (id::text::bigint + %s)::text::xid8',
                        (extract(epoch from now()) * 1e6)::bigint - pg_current_xact_id()::text::bigint));
            end $do$
            """;

        return RunAsync(connection, Sql, cancellation);
    }

    private async Task DropAsync(string database, CancellationToken cancellation)
    {
        await using var server = await OpenAsync("postgres", cancellation);
        await RunAsync(server, $"drop database if exists {database} with (force)", cancellation);
    }

    private async Task<NpgsqlConnection> OpenAsync(string database, CancellationToken cancellation)
    {
        var settings = new NpgsqlConnectionStringBuilder(administrator)
        {
            Database = database,
            Pooling = false,
            CommandTimeout = 0,
        };
        var connection = new NpgsqlConnection(settings.ConnectionString);
        await connection.OpenAsync(cancellation);
        return connection;
    }

    private static async Task<long> CountAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand("select count(*) from ingestion.events", connection);
        return (long)(await command.ExecuteScalarAsync(cancellation))!;
    }

    private static async Task RunAsync(NpgsqlConnection connection, string sql, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand(sql, connection);
        await command.ExecuteNonQueryAsync(cancellation);
    }
}
