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
    private const string Current = EcomSystem.Database;
    private const string Unfinished = Current + "_unfinished";
    private const string Replaced = Current + "_replaced";
    private const int MaxConnectionChecks = 10;
    private static readonly TimeSpan _reportInterval = TimeSpan.FromSeconds(2);

    // A database cannot be renamed from within, and some managed servers have none named postgres.
    private string Maintenance =>
        new NpgsqlConnectionStringBuilder(administrator).Database is { } given and not Current ? given : "postgres";

    /// <summary>Prevents other restores on the server until the result is disposed.</summary>
    public async Task<IAsyncDisposable> LockAsync(CancellationToken cancellation)
    {
        var server = await OpenAsync(Maintenance, cancellation);
        if (await server.ReadAsync<bool>("select pg_try_advisory_lock(hashtext('ecom restore'))"))
        {
            return server;
        }

        await server.DisposeAsync();
        throw new SetupException("Another restore is running on this server. Nothing was changed.");
    }

    /// <exception cref="SetupException">A service is connected to the shop's database.</exception>
    public async Task RequireStoppedAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select string_agg(distinct usename, ', ') from pg_stat_activity where datname = $1 and usename = any($2)
            """;

        // The connections of a service that has just stopped take a moment to end.
        await using var server = await OpenAsync(Maintenance, cancellation);
        var roles = owners.Select(owner => owner.Role).ToArray();
        for (var check = 1; await server.ReadAsync<string>(Sql, Current, roles) is { } connected; check++)
        {
            if (check == MaxConnectionChecks)
            {
                throw new SetupException(
                    $"Services are connected to the database as {connected}. Stop every replica of every service, "
                    + "and repeat the restore. Nothing was changed.");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(200), cancellation);
        }
    }

    /// <summary>Returns the number of events in the shop's database; null if there is no shop.</summary>
    public async Task<long?> CountEventsAsync(CancellationToken cancellation)
    {
        if (!await ExistsAsync(cancellation))
        {
            return null;
        }

        await using var current = await OpenAsync(Current, cancellation);
        try
        {
            return await current.ListTablesAsync("true") is [] ? null : await EventLogSummary.CountAsync(current);
        }
        catch (PostgresException none) when (none.SqlState == PostgresErrorCodes.UndefinedTable)
        {
            return 0;
        }
    }

    /// <summary>Loads the backup and marks it for the services, without changing the shop's database.</summary>
    /// <exception cref="SetupException">The backup cannot be loaded.</exception>
    public async Task LoadAsync(
        string folder, BackupManifest backup, string hashKey, Action<string> report, CancellationToken cancellation)
    {
        await DropLeftoversAsync(cancellation);
        await ServiceDatabase.EnsureAsync(administrator, Unfinished, owners, cancellation);
        await using var restored = await OpenAsync(Unfinished, cancellation);
        await ReadAsync(restored, folder, backup, report, cancellation);
        if (await EventLogSummary.CountAsync(restored) is var events && events != backup.Events)
        {
            throw new SetupException($"{events:N0} events were restored, but the backup has {backup.Events:N0}.");
        }

        // A dump lacks the schemas of newer services, and the right to connect to its database.
        report("preparing tables");
        await ServiceDatabase.EnsureAsync(administrator, Unfinished, owners, cancellation);
        await new BiLogin(restored.Connection).EnsureRoleAsync(cancellation);
        await restored.RunAsync("analyze");
        var marker = new RestoreMarker(restored);
        foreach (var owner in owners)
        {
            await marker.CreateAsync(owner, backup.TakenAt, hashKey);
        }

        await marker.AddFilesAsync(folder, backup, cancellation);
    }

    /// <summary>Carries over what the services keep across a restore, such as API keys, within one shop.</summary>
    public async Task KeepRowsAsync(Action<string> report, CancellationToken cancellation)
    {
        await using var current = await OpenAsync(Current, cancellation);
        await using var restored = await OpenAsync(Unfinished, cancellation);
        try
        {
            if ((await ReadCreationTimesAsync(current)).Overlaps(await ReadCreationTimesAsync(restored)))
            {
                await new RestoreMarker(restored).KeepRowsAsync(current, cancellation);
            }
            else
            {
                report("the backup is from another database, so the replaced one's API keys are not kept");
            }
        }
        catch (PostgresException failure)
        {
            // Damage to the shop's database may be the reason for the restore.
            report($"changes to API keys since the backup may be lost ({failure.MessageText}): check ecom keys");
        }
    }

    /// <summary>Puts the restored database in the place of the shop's, in one transaction.</summary>
    public async Task ActivateAsync(CancellationToken cancellation)
    {
        var retire = await ExistsAsync(cancellation) ? $"alter database {Current} rename to {Replaced};" : "";
        await using var server = await OpenAsync(Maintenance, cancellation);
        await DisconnectAsync(server, Current);
        await DisconnectAsync(server, Unfinished);
        try
        {
            await server.RunAsync($"begin; {retire} alter database {Unfinished} rename to {Current}; commit");
        }
        catch (PostgresException failure) when (failure.SqlState == PostgresErrorCodes.ObjectInUse)
        {
            throw new SetupException(
                $"Other programs are connected to the database {Current}. Stop them, and repeat the restore.", failure);
        }
    }

    /// <summary>Lets the services start on the activated database.</summary>
    public async Task ReleaseAsync(CancellationToken cancellation)
    {
        await using var current = await OpenAsync(Current, cancellation);
        await new RestoreMarker(current).ReleaseAsync();
    }

    /// <summary>Drops the temporary database and the replaced one.</summary>
    public async Task DropLeftoversAsync(CancellationToken cancellation)
    {
        await using var server = await OpenAsync(Maintenance, cancellation);
        foreach (var database in new[] { Unfinished, Replaced })
        {
            await DisconnectAsync(server, database);
            await server.RunAsync($"drop database if exists {database}");
        }
    }

    // The time of a schema's first migration identifies a shop across upgrades and restores. The privacy key does not,
    // because the secrets may have been replaced already.
    private static async Task<HashSet<DateTime>> ReadCreationTimesAsync(DatabaseSession database)
    {
        var times = new HashSet<DateTime>();
        foreach (var table in await database.ListTablesAsync("relname = 'schema_migrations'"))
        {
            if (await database.ReadAsync<DateTime?>($"select min(applied) from {table}") is { } time)
            {
                times.Add(time);
            }
        }

        return times;
    }

    // An administrator that is not a superuser can end only the sessions of roles of which it is a member.
    private static Task DisconnectAsync(DatabaseSession server, string database) => server.RunAsync($"""
        do $$
        declare
            other record;
        begin
            for other in select pid, usename from pg_stat_activity where datname = '{database}' and usename <> '' loop
                begin
                    if other.usename = '{BiLogin.Role}' then
                        grant {BiLogin.Role} to current_user;
                    end if;
                    perform pg_terminate_backend(other.pid);
                exception when insufficient_privilege then
                    null;
                end;
            end loop;
        end $$
        """);

    private async Task ReadAsync(
        DatabaseSession restored,
        string folder,
        BackupManifest backup,
        Action<string> report,
        CancellationToken cancellation)
    {
        if (restored.Connection.PostgreSqlVersion.Major is var version && version < backup.PostgresVersion)
        {
            throw new SetupException(
                $"The backup is from PostgreSQL {backup.PostgresVersion}, but this server has version {version}. "
                + "Restore it into one that is not older.");
        }

        await ServiceDatabase.EnsureRolesAsync(restored.Connection, backup.Grantees, cancellation);

        // The dump recreates the schemas.
        await restored.RunAsync(string.Concat(owners.Select(owner => $"drop schema {owner.Schema};")));
        report($"reading {backup.Events:N0} events, tables of {backup.TableBytes / 1e6:N0} MB");
        var reading = new PostgresTools(administrator).RestoreAsync(
            Unfinished, Path.Combine(folder, BackupManifest.Database), cancellation);
        while (await Task.WhenAny(reading, Task.Delay(_reportInterval, cancellation)) != reading)
        {
            var bytes = await restored.ReadAsync<long>("select pg_database_size(current_database())");
            report($"tables and indexes: {bytes / 1e6:N0} MB");
        }

        await reading;
    }

    private async Task<bool> ExistsAsync(CancellationToken cancellation)
    {
        await using var server = await OpenAsync(Maintenance, cancellation);
        return await server.ReadAsync<bool>("select true from pg_database where datname = $1", Current);
    }

    private Task<DatabaseSession> OpenAsync(string database, CancellationToken cancellation) =>
        DatabaseSession.OpenAsync(administrator, database, cancellation);
}
