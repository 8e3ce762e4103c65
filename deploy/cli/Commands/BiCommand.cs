using System.CommandLine;
using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Setup;
using Npgsql;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom bi</c></summary>
internal static class BiCommand
{
    public static Command Create() => new("bi", "Gives a BI tool read-only access to sales and visits.")
    {
        Create("enable", "Prints a database login with a new password, which replaces the old one.", EnableAsync),
        Create("disable", "Disables the login and ends its sessions.", DisableAsync),
    };

    private static Command Create(string name, string description, Func<NpgsqlConnection, CancellationToken, Task> run)
    {
        var command = new Command(name, description);
        command.SetAction(async (_, cancellation) =>
        {
            if (Installation.GetVariable("ECOM_SECRETS") is { } folder
                && new SecretsFolder(folder).Find(DatabaseSetup.BiPasswordName) is not null)
            {
                throw new SetupException(
                    "The next start would undo this. Set or remove BI_PASSWORD in .env, and run docker compose up -d.");
            }

            try
            {
                await using var connection = new NpgsqlConnection(await FindDatabaseAsync(cancellation));
                await connection.OpenAsync(cancellation);
                await run(connection, cancellation);
            }
            catch (NpgsqlException failure) when (PostgresAddress.DescribeTlsFailure(failure) is null)
            {
                throw new SetupException($"PostgreSQL: {failure.Message}. Check ./ecom status.", failure);
            }
        });
        return command;
    }

    // Returns the administrator's connection string for the shop's database.
    private static async Task<string> FindDatabaseAsync(CancellationToken cancellation)
    {
        var isLocal = !Installation.IsRemote && Repository.Exists;
        var server = isLocal
            ? EcomSystem.FromCheckout().FindPostgres()
            : GivenAddresses.FromEnvironment(Installation.GetVariable).Postgres ?? throw new SetupException(
                "Only PostgreSQL's administrator can manage this login. Set ECOM_POSTGRES or ECOM_SECRETS.");
        if (isLocal || Installation.GetVariable("ECOM_SECRETS") is not null)
        {
            var own = isLocal
                ? InstallationIdentity.FromInstance(new InstanceDirectory(Repository.MainInstance), server)
                : SecretsFolder.FromEnvironment().Identify(server);
            await DatabaseClaim.CheckAsync(server, own, replacesData: false, cancellation);
            return $"{server};Database={own.Database}";
        }

        // An installation of an earlier release may name a database only to sign in.
        var name = DatabaseName.Find(server) ?? DatabaseName.Default;
        await using var named = await DatabaseSession.OpenAsync(server, name, cancellation);
        var hasShop = await named.ReadAsync<bool>("select to_regnamespace('ingestion') is not null");
        return $"{server};Database={(hasShop ? DatabaseName.Validate(name) : DatabaseName.Default)}";
    }

    private static async Task EnableAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        var password = await new BiLogin(connection, connection.Database).EnableAsync(cancellation);
        Terminal.Write($"""
            Host:     {connection.Host}
            Port:     {connection.Port}
            Database: {connection.Database}
            User:     {BiLogin.GetRole(connection.Database)}
            Password: {password}
            """);
    }

    private static async Task DisableAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await new BiLogin(connection, connection.Database).DisableAsync(cancellation);
        Terminal.Write($"{BiLogin.GetRole(connection.Database)} can no longer log in.");
    }
}
