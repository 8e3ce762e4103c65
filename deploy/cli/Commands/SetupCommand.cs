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
            var owners = secrets.Owners;
            var administrator = GivenAddresses.FromEnvironment(Installation.GetVariable).Postgres
                ?? throw new SetupException("Set ECOM_POSTGRES to a role that may create databases and roles.");
            await DatabaseSetup.RunAsync(
                administrator, EcomSystem.Database, owners, secrets.Find(DatabaseSetup.BiPasswordName), cancellation);
            Terminal.Write($"The database {EcomSystem.Database} has a role and a schema for each service.");
        });
        return command;
    }
}
