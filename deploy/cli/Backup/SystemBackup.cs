using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Npgsql;

namespace Ecom.Cli.Backup;

/// <summary>Backs up a shop to a folder while the system is running.</summary>
/// <remarks>
/// The tables of all services are copied from one snapshot. Messages in the broker are not saved:
/// <see cref="MessageRecovery"/> recreates them from the tables. Redis is rebuilt from the tables too.
/// </remarks>
/// <param name="instance">The instance to back up.</param>
/// <param name="administrator">Npgsql connection string of PostgreSQL's administrator.</param>
/// <param name="clock">Provides the time of the backup.</param>
internal sealed class SystemBackup(InstanceDirectory instance, string administrator, TimeProvider clock)
{
    private const UnixFileMode OwnerOnly =
        UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private static readonly TimeSpan _reportInterval = TimeSpan.FromSeconds(2);
    private static readonly string[] _schemas = [.. ServiceDefinition.All.Select(service => service.Schema)];

    // These rows would let a reader of the backup act as anyone, and a restore revive ended sessions and used links.
    private static readonly string[] _secretTables =
        ["console.signing_key", "console.data_protection_keys", "console.sessions", "console.one_time_links"];

    /// <summary>Returns the free space on the disk that contains a folder.</summary>
    public Func<string, long> FreeBytes { get; init; } = folder => new DriveInfo(folder).AvailableFreeSpace;

    /// <param name="folder">The folder to create. Existing files are never overwritten.</param>
    /// <param name="secrets">A new file outside of the folder.</param>
    /// <param name="report">Receives progress messages.</param>
    /// <param name="cancellation">Cancels the backup and deletes the partial output.</param>
    /// <exception cref="SetupException">The backup failed.</exception>
    public async Task<BackupManifest> RunAsync(
        string folder, string secrets, Action<string> report, CancellationToken cancellation)
    {
        var unfinished = folder + ".unfinished";
        UnfinishedRestore.RequireNone(instance);
        ValidatePaths(folder, unfinished, secrets);
        using var backupLock = await instance.LockAsync("backup", report, cancellation);
        Directory.CreateDirectory(unfinished, OwnerOnly);
        try
        {
            var manifest = await WriteAsync(unfinished, report, cancellation);
            BackupSecrets.From(instance).Write(secrets);
            if (Directory.Exists(folder))
            {
                Directory.Delete(folder);
            }

            Directory.Move(unfinished, folder);
            await InstanceFiles.FlushAsync([folder, secrets], cancellation);
            return manifest;
        }
        catch (Exception failure) when (failure is NpgsqlException or IOException)
        {
            throw new SetupException($"There is no backup: {failure.Message}", failure);
        }
        finally
        {
            if (Directory.Exists(unfinished))
            {
                Directory.Delete(unfinished, recursive: true);
            }
        }
    }

    private void ValidatePaths(string folder, string unfinished, string secrets)
    {
        if (File.Exists(folder) || (Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any()))
        {
            throw new SetupException($"{folder} already exists. Specify a new folder.");
        }

        if (Directory.Exists(unfinished))
        {
            throw new SetupException(
                $"{unfinished} exists: another backup is running or was killed. Delete it if none is running.");
        }

        if (File.Exists(secrets))
        {
            throw new SetupException($"{secrets} already exists. Specify a new file with --secrets.");
        }

        if (IsInside(folder, instance.Root))
        {
            throw new SetupException($"{folder} is inside the system's own folder and would be lost with it.");
        }

        if (IsInside(secrets, folder))
        {
            throw new SetupException("The secrets file must be outside the backup, or a leak would expose both.");
        }

        Directory.CreateDirectory(Path.GetDirectoryName(folder)!);
    }

    private static bool IsInside(string path, string folder) =>
        path.StartsWith(folder + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    private async Task<BackupManifest> WriteAsync(
        string folder, Action<string> report, CancellationToken cancellation)
    {
        await using var connection = await OpenAsync(cancellation);

        // The snapshot lives as long as its transaction.
        await using var transaction = await connection.BeginTransactionAsync(
            System.Data.IsolationLevel.RepeatableRead, cancellation);

        // Retention must not drop a partition that the snapshot shows before pg_dump has locked it.
        await ReadAsync<string>(
            connection,
            "lock table ingestion.events, feature_store.shop_events, console.spans in access share mode",
            cancellation);
        var snapshot = await ReadAsync<string>(connection, "select pg_export_snapshot()", cancellation);
        var manifest = await DescribeAsync(connection, cancellation);
        RequireSpace(folder, manifest.TableBytes);
        report($"{manifest.Events:N0} events, tables of {manifest.TableBytes / 1e6:N0} MB");
        await DumpAsync(snapshot!, folder, report, cancellation);

        // Copy files after the tables, so that every model they refer to is already on disk.
        report("copying models and settings");
        InstanceFiles.Save(instance, Path.Combine(folder, BackupManifest.Files));
        manifest = manifest with { Contents = await MeasureAsync(folder, cancellation) };
        await manifest.WriteAsync(folder, cancellation);
        return manifest;
    }

    private async Task<NpgsqlConnection> OpenAsync(CancellationToken cancellation)
    {
        var settings = new NpgsqlConnectionStringBuilder(administrator)
        {
            Database = EcomSystem.Database,
            Pooling = false,
            CommandTimeout = 0,
        };
        var connection = new NpgsqlConnection(settings.ConnectionString);
        try
        {
            await connection.OpenAsync(cancellation);
            return connection;
        }
        catch (NpgsqlException failure)
        {
            await connection.DisposeAsync();
            throw new SetupException(
                $"The shop's database cannot be reached: {failure.Message}\nStart the system first: ./ecom up",
                failure);
        }
    }

    private async Task<BackupManifest> DescribeAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        const string Position = """
            select transaction_id::text || '-' || position
            from ingestion.events order by events.transaction_id desc, events.position desc limit 1
            """;
        const string Tables = """
            select coalesce(sum(pg_table_size(pg_class.oid)), 0)::bigint
            from pg_class join pg_namespace on pg_namespace.oid = relnamespace
            where relkind = 'r' and nspname = any($1)
            """;
        const string Grantees = """
            select array_agg(distinct pg_get_userbyid(refobjid)::text)
            from pg_shdepend join pg_database on pg_database.oid = dbid
            where datname = current_database() and deptype = 'a'
            """;

        var migrations = new Dictionary<string, IReadOnlyList<string>>();
        foreach (var schema in (await StoredServices.ListAsync(connection, cancellation)).Select(one => one.Schema))
        {
            migrations[schema] = await ReadAsync<string[]>(
                connection,
                $"select array_agg(split_part(scriptname, '.Migrations.', 2)) from {schema}.schema_migrations",
                cancellation) ?? [];
        }

        return new BackupManifest
        {
            TakenAt = clock.GetUtcNow(),
            Events = await ReadAsync<long>(connection, "select count(*) from ingestion.events", cancellation),
            LogPosition = await ReadAsync<string>(connection, Position, cancellation),
            PostgresVersion = connection.PostgreSqlVersion.Major,
            TableBytes = await ReadAsync<long>(connection, Tables, cancellation, _schemas),
            Migrations = migrations,
            Grantees = await ReadAsync<string[]>(connection, Grantees, cancellation) ?? [],
            PrivacyKey = BackupSecrets.Fingerprint(instance.Secret(ServiceEnvironment.PrivacyKey)),
        };
    }

    // Compressed tables need less than half of their size on the server.
    private void RequireSpace(string folder, long tableBytes)
    {
        var models = new DirectoryInfo(Path.Combine(instance.Root, "storage"));
        var needed = (tableBytes / 2) + (models.Exists
            ? models.EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Length)
            : 0);
        if (FreeBytes(folder) is var free && free < needed)
        {
            throw new SetupException(
                $"The disk of {Path.GetDirectoryName(folder)} has {free / 1e6:N0} MB left; the backup may take "
                + $"{needed / 1e6:N0} MB. Make room, or name a folder on another disk.");
        }
    }

    private async Task DumpAsync(
        string snapshot, string folder, Action<string> report, CancellationToken cancellation)
    {
        var target = Path.Combine(folder, BackupManifest.Database);
        var dump = new PostgresTools(administrator).DumpAsync(
            EcomSystem.Database, _schemas, _secretTables, snapshot, target, cancellation);
        while (await Task.WhenAny(dump, Task.Delay(_reportInterval, cancellation)) != dump)
        {
            report($"tables: {GetSize(target) / 1e6:N0} MB written");
        }

        await dump;
    }

    private static long GetSize(string folder) => Directory.Exists(folder)
        ? new DirectoryInfo(folder).EnumerateFiles().Sum(file => file.Length)
        : 0;

    private static async Task<IReadOnlyList<StoredFile>> MeasureAsync(string folder, CancellationToken cancellation)
    {
        var files = new List<StoredFile>();
        foreach (var path in Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories).Order())
        {
            files.Add(await StoredFile.MeasureAsync(folder, Path.GetRelativePath(folder, path), cancellation));
        }

        return files;
    }

    private static async Task<T?> ReadAsync<T>(
        NpgsqlConnection connection, string sql, CancellationToken cancellation, string[]? names = null)
    {
        await using var command = new NpgsqlCommand(sql, connection);
        if (names is not null)
        {
            command.Parameters.Add(new NpgsqlParameter<string[]> { TypedValue = names });
        }

        return await command.ExecuteScalarAsync(cancellation) is T value ? value : default;
    }
}
