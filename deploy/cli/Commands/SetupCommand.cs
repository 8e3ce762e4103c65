using System.CommandLine;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Setup;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom setup</c></summary>
internal static class SetupCommand
{
    public static Command Create()
    {
        var command = new Command("setup", "Creates the database, roles and schemas for the folder in ECOM_SECRETS.");
        command.SetAction(async (_, cancellation) =>
        {
            var secrets = SecretsFolder.FromEnvironment();
            var servers = GivenAddresses.FromEnvironment(Installation.GetVariable);
            var own = secrets.Identify(servers.Postgres ?? throw new SetupException(
                "Set ECOM_POSTGRES to a role that may create databases and roles, and run the command \"secrets\"."));
            await DatabaseSetup.RunAsync(
                servers, own, secrets.Find(DatabaseSetup.BiPasswordName), Terminal.Write, cancellation);
            Terminal.Write($"The database {own.Database} has a role and a schema for each service.");
            await CreateAlertAccountAsync(secrets, cancellation);
        });
        return command;
    }

    // The services do not need this account, so a failure must not keep them from starting.
    private static async Task CreateAlertAccountAsync(SecretsFolder secrets, CancellationToken cancellation)
    {
        try
        {
            if (AlertAccountCommand.FindManagement() is { } management)
            {
                await secrets.AlertAccount.EnsureAsync(management, cancellation);
                Terminal.Write($"The RabbitMQ user {secrets.AlertAccount.User} can consume fraud alerts.");
            }
        }
        catch (SetupException failure)
        {
            Terminal.Write($"Warning: {failure.Message} To try again, run ./ecom alert-account.");
        }
    }
}
