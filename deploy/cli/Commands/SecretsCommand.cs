using System.CommandLine;
using Ecom.Cli.Setup;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom secrets</c></summary>
internal static class SecretsCommand
{
    public static Command Create()
    {
        var path = new Argument<string>("folder") { Description = "The secrets folder. It is created if missing." };
        var compose = new Option<bool>("--compose")
        {
            Description = "Uses the servers of docker-compose.yml instead of ECOM_POSTGRES, ECOM_REDIS and "
                + "ECOM_RABBITMQ, and imports the secrets in ./.env.",
        };
        var command = new Command(
            "secrets",
            "Generates the missing passwords and keys for Compose or Kubernetes. The first run needs "
            + "ECOM_POSTGRES, ECOM_REDIS and ECOM_RABBITMQ.")
        {
            path, compose,
        };
        command.SetAction(parsed =>
        {
            var given = parsed.GetRequiredValue(path);
            var folder = new SecretsFolder(given);
            if (parsed.GetValue(compose))
            {
                ComposeSecrets.Ensure(folder, ".env");
            }
            else
            {
                folder.Ensure(Environment.GetEnvironmentVariable);
            }

            Terminal.Write(
                $"The secrets are up to date. The API keys are in {Path.Combine(given, SecretsFolder.ClearKeysName)}.");
        });
        return command;
    }
}
