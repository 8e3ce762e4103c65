using Ecom.Cli.Infrastructure;
using Npgsql;

namespace Ecom.Testing.Infrastructure;

/// <summary>A dedicated PostgreSQL server for testing outages and other settings.</summary>
/// <remarks>It keeps its address and data across <see cref="StopAsync"/> and <see cref="StartAsync"/>.</remarks>
public sealed class OwnPostgres
{
    private readonly ServerAccount _account = new("postgres");
    private readonly InstanceDirectory _instance;
    private readonly PostgresServer _server;

    internal OwnPostgres(string directory)
    {
        _instance = new InstanceDirectory(directory);
        _server = new PostgresServer(_instance, durable: false);
    }

    /// <summary>The superuser's connection string.</summary>
    public string ConnectionString => _server.ConnectionString;

    /// <summary><c>127.0.0.1:port</c>.</summary>
    public string Host => $"127.0.0.1:{_instance.Ports.Get(PostgresServer.Name)}";

    private string Data => Path.Combine(_instance.Root, PostgresServer.Name, "data");

    /// <summary>Starts the server and waits until it responds. The first start takes a few seconds.</summary>
    public async Task StartAsync()
    {
        await DebianPackages.EnsureAsync([PostgresServer.Name], _ => { }, default);
        if (_instance.Assigned.Count == 0)
        {
            _ = await _instance.Ports.AssignAsync(PostgresServer.Name, default);
        }

        await _server.StartAsync(default);
    }

    /// <summary>Stops the server; connections break, and new ones are refused.</summary>
    public Task StopAsync() => _server.StopAsync(default);

    /// <summary>Suspends the server's processes during a step. Connections stay open, but get no response.</summary>
    public async Task WhileFrozenAsync(Func<Task> step)
    {
        const string Signal = """
            kill -$1 $0
            kill -$1 $(grep -lsx "PPid:\s*$0" /proc/[0-9]*/status | cut -d/ -f3) || true
            """;

        var server = File.ReadLines(Path.Combine(Data, "postmaster.pid")).First();
        await ExternalCommand.RunAsync("sh", ["-c", Signal, server, "STOP"], default);
        try
        {
            await step();
        }
        finally
        {
            await ExternalCommand.RunAsync("sh", ["-c", Signal, server, "CONT"], default);
        }
    }

    /// <summary>Creates a database with the schema and role of one service.</summary>
    public async Task<TestDatabase> CreateDatabaseAsync(string schema)
    {
        var owner = new SchemaOwner(schema, $"ecom_{schema}", Guid.NewGuid().ToString("n"));
        var strings = await ServiceDatabase.EnsureAsync(_server.ConnectionString, "ecom", [owner], default);
        var administrator = new NpgsqlConnectionStringBuilder(_server.ConnectionString) { Database = "ecom" };
        return new TestDatabase(strings[0], administrator.ConnectionString, schema);
    }

    /// <summary>Runs one statement as superuser, outside a transaction.</summary>
    public async Task ExecuteAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(_server.ConnectionString + ";Pooling=false");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        await command.ExecuteNonQueryAsync();
    }

    /// <summary>Restarts the server so that it also accepts TLS.</summary>
    public async Task UseTlsAsync(TestCertificate certificate)
    {
        File.Copy(certificate.CertificateFile, Path.Combine(Data, "server.crt"), overwrite: true);
        await ExternalCommand.RunAsync("install", ["-m600", certificate.KeyFile, $"{Data}/server.key"], default);
        await ExecuteAsync("alter system set ssl = on");
        await StopAsync();
        await StartAsync();
    }

    internal async Task<OwnPostgres> StartCopyAsync(string directory, bool isStandby)
    {
        await File.AppendAllTextAsync($"{Data}/pg_hba.conf", "host replication all 127.0.0.1/32 scram-sha-256\n");
        await ExecuteAsync("select pg_reload_conf()");
        var (copy, password) = (new OwnPostgres(directory), _instance.Secret(PostgresServer.Name));
        copy._instance.SetSecret(PostgresServer.Name, password);
        var folder = await _account.FolderAsync(copy._instance, PostgresServer.Name, default);
        string[] command =
        [
            Path.Combine(DebianPackages.PostgresPrograms()!, "pg_basebackup"), $"--pgdata={folder}/data",
            $"--dbname=postgresql://postgres:{password}@{Host}", "--checkpoint=fast", "--no-sync",
        ];
        await _account.RunAsync(isStandby ? [.. command, "--write-recovery-conf"] : command, default);
        await copy.StartAsync();
        return copy;
    }
}
