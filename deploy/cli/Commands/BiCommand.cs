using System.CommandLine;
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

            var server = Installation.IsRemote || !Repository.Exists
                ? GivenAddresses.FromEnvironment(Installation.GetVariable).Postgres ?? throw new SetupException(
                    "Only PostgreSQL's administrator can manage this login. Set ECOM_POSTGRES or ECOM_SECRETS.")
                : EcomSystem.FromCheckout().FindPostgres();
            await using var connection = new NpgsqlConnection($"{server};Database={EcomSystem.Database}");
            try
            {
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

    private static async Task EnableAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        var password = await new BiLogin(connection).EnableAsync(cancellation);
        Terminal.Write($"""
            Host:     {connection.Host}
            Port:     {connection.Port}
            Database: {connection.Database}
            User:     {BiLogin.Role}
            Password: {password}
            """);
    }

    private static async Task DisableAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await new BiLogin(connection).DisableAsync(cancellation);
        Terminal.Write($"{BiLogin.Role} can no longer log in.");
    }
}
