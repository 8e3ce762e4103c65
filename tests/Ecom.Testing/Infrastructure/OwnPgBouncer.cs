using Ecom.Cli.Infrastructure;
using Npgsql;

namespace Ecom.Testing.Infrastructure;

/// <summary>Runs PgBouncer in transaction mode, giving each transaction a different session when possible.</summary>
internal static class OwnPgBouncer
{
    private const string Name = DebianPackages.PgBouncer;

    /// <returns>A connection string for the same database through PgBouncer.</returns>
    public static async Task<string> StartAsync(InstanceDirectory instance, string connectionString)
    {
        await DebianPackages.EnsureAsync([Name], _ => { }, default);
        var account = new ServerAccount("postgres");
        var server = new NpgsqlConnectionStringBuilder(connectionString);

        // Using PostgreSQL's folder ensures that it is deleted with the instance.
        var folder = await account.FolderAsync(instance, PostgresServer.Name, default);
        var port = await instance.Ports.AssignAsync(Name, default);
        instance.WritePrivate($"{PostgresServer.Name}/users", $"\"{server.Username}\" \"{server.Password}\"\n");
        instance.WritePrivate($"{PostgresServer.Name}/pgbouncer.ini", $"""
            [databases]
            {server.Database} = host={server.Host} port={server.Port}
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = {port}
            unix_socket_dir =
            auth_type = scram-sha-256
            auth_file = users
            pool_mode = transaction
            server_round_robin = 1
            ignore_startup_parameters = search_path

            """);
        await account.SetOwnerAsync(folder, default);
        instance.Processes.Start(new DetachedStart
        {
            Name = Name,
            Command = account.Command(DebianPackages.PgBouncerProgram, "pgbouncer.ini"),
            LogPath = instance.GetLogPath(Name),
            WorkingDirectory = folder,
            Environment = new Dictionary<string, string>(),
        });
        await Eventually.BeTrueAsync(() => Task.FromResult(
            instance.LogTail(Name).Contains("process up", StringComparison.Ordinal)));
        (server.Host, server.Port) = ("127.0.0.1", port);
        return $"{server.ConnectionString};Max Auto Prepare=0";
    }
}
