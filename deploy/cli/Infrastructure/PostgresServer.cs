using System.Globalization;
using Npgsql;

namespace Ecom.Cli.Infrastructure;

/// <summary>The private PostgreSQL server of an instance.</summary>
/// <param name="instance">The owning instance.</param>
/// <param name="durable">False for tests: commits do not wait for the disk.</param>
internal sealed class PostgresServer(InstanceDirectory instance, bool durable)
{
    public const string Name = "postgres";

    // A busy backend outlives a killed server and holds its shared memory, which prevents a restart.
    private const string StopOrphans = """
        for process in /proc/[0-9]*; do
            [ "$process/cwd" -ef "$1" ] && [ "$process/exe" -ef "$2" ] && kill -QUIT "${process#/proc/}"
        done
        """;

    private static readonly TimeSpan _stopTimeout = TimeSpan.FromSeconds(30);
    private readonly ServerAccount _account = new("postgres");

    /// <summary>Npgsql connection string of the superuser.</summary>
    public string ConnectionString => new NpgsqlConnectionStringBuilder
    {
        Host = "127.0.0.1",
        Port = instance.Ports.Get(Name),
        Database = "postgres",
        Username = "postgres",
        Password = instance.Secret(Name),

        // This server has no Kerberos; trying it loads its libraries into every service.
        GssEncryptionMode = GssEncryptionMode.Disable,
    }.ConnectionString;

    public async Task StartAsync(CancellationToken cancellation)
    {
        if (!instance.Processes.IsSupervised(Name))
        {
            await LaunchAsync(cancellation);
        }

        await ServerStart.WaitAsync(instance, Name, IsReadyAsync, cancellation);
    }

    public Task StopAsync(CancellationToken cancellation) =>
        instance.Processes.StopAsync(Name, InstanceProcesses.Interrupt, _stopTimeout, cancellation);

    private async Task LaunchAsync(CancellationToken cancellation)
    {
        var data = Path.Combine(await _account.FolderAsync(instance, Name, cancellation), "data");
        var programs = await InitialiseAsync(data, cancellation);
        await File.WriteAllTextAsync(Path.Combine(data, "postgresql.conf"), Settings(), cancellation);
        await File.WriteAllTextAsync(
            Path.Combine(data, "pg_hba.conf"), "host all all 127.0.0.1/32 scram-sha-256\n", cancellation);
        await RemoveStalePidFileAsync(data, cancellation);
        instance.Processes.Start(new DetachedStart
        {
            Name = Name,
            Command = _account.Command(Path.Combine(programs, "postgres"), "-D", data),
            LogPath = instance.GetLogPath(Name),
            WorkingDirectory = "/",
            Environment = new Dictionary<string, string> { ["TZ"] = "UTC" },
            AutoRestart = true,
            Recovery = _account.Command("sh", "-c", StopOrphans, "sh", data, Path.Combine(programs, "postgres")),
        });
    }

    // Run initdb in a temporary folder and rename it when done, so that an interrupted run is simply repeated.
    private async Task<string> InitialiseAsync(string data, CancellationToken cancellation)
    {
        var versionPath = Path.Combine(data, "PG_VERSION");
        if (File.Exists(versionPath))
        {
            var text = await File.ReadAllTextAsync(versionPath, cancellation);
            var version = int.Parse(text, CultureInfo.InvariantCulture);
            return DebianPackages.PostgresPrograms(version) ?? throw new SetupException(
                $"The data in {data} is of PostgreSQL {version}, which is not installed. "
                + "Install it, or start again after `./ecom down --purge`.");
        }

        var programs = DebianPackages.PostgresPrograms()
            ?? throw new SetupException("PostgreSQL is not installed.");
        var unfinished = data + ".unfinished";
        var passwordPath = unfinished + ".password";
        if (Directory.Exists(unfinished))
        {
            Directory.Delete(unfinished, recursive: true);
        }

        await File.WriteAllTextAsync(passwordPath, instance.Secret(Name), cancellation);
        File.SetUnixFileMode(passwordPath, UnixFileMode.UserRead);
        try
        {
            await _account.SetOwnerAsync(passwordPath, cancellation);
            await _account.RunAsync(
                [
                    Path.Combine(programs, "initdb"), "-D", unfinished, "-U", "postgres", "--auth=scram-sha-256",
                    "--pwfile=" + passwordPath, "--encoding=UTF8", "--locale=C.UTF-8", "--no-instructions",

                    // The same order as C.UTF-8, but PostgreSQL knows that it may compare bytes.
                    "--lc-collate=C",
                ],
                cancellation);
        }
        finally
        {
            File.Delete(passwordPath);
        }

        Directory.Move(unfinished, data);
        return programs;
    }

    // A killed server leaves its pid file; if the pid is in use again, PostgreSQL would refuse to start.
    private static async Task RemoveStalePidFileAsync(string data, CancellationToken cancellation)
    {
        var path = Path.Combine(data, "postmaster.pid");
        if (!File.Exists(path))
        {
            return;
        }

        var pid = (await File.ReadAllLinesAsync(path, cancellation)).FirstOrDefault("").Trim();
        var commandLine = $"/proc/{pid}/cmdline";
        if (File.Exists(commandLine)
            && (await File.ReadAllTextAsync(commandLine, cancellation)).Split('\0').Contains(data))
        {
            throw new SetupException(
                $"Process {pid} works on {data}, but was not started by this command. Stop it first.");
        }

        File.Delete(path);
    }

    /// <summary>Returns whether the server accepts connections.</summary>
    public async Task<bool> IsReadyAsync(CancellationToken cancellation)
    {
        try
        {
            await using var connection = new NpgsqlConnection(ConnectionString + ";Pooling=false;Timeout=5");
            await connection.OpenAsync(cancellation);
            return true;
        }
        catch (PostgresException rejected) when (rejected.SqlState == PostgresErrorCodes.InvalidPassword)
        {
            throw new SetupException(
                $"PostgreSQL does not accept the password in {instance.Secrets}: the data is from another setup. "
                + "Start again after `./ecom down --purge`.",
                rejected);
        }
        catch (NpgsqlException)
        {
            return false;
        }
    }

    // A twelfth of the machine's memory, because the event indexes outgrow 256 MB within a million events.
    private long BufferMegabytes =>
        Math.Clamp(durable ? GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 12 / 1_048_576 : 0, 256, 2_048);

    private string Settings() => $"""
        {DeploymentFiles.ReadText("postgresql.conf")}
        listen_addresses = '127.0.0.1'
        port = {instance.Ports.Get(Name)}
        unix_socket_directories = ''
        password_encryption = 'scram-sha-256'
        {(durable ? "" : "max_connections = 400")}
        shared_buffers = '{BufferMegabytes}MB'
        # Tests make hundreds of short-lived databases, and analyse those whose plans they check.
        autovacuum = {(durable ? "on" : "off")}
        fsync = {(durable ? "on" : "off")}
        full_page_writes = {(durable ? "on" : "off")}
        synchronous_commit = {(durable ? "on" : "off")}

        """;
}
