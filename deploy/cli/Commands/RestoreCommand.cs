using System.CommandLine;
using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom restore</c></summary>
internal static class RestoreCommand
{
    private static readonly Argument<string> _folder = new("folder") { Description = "The backup folder." };

    private static readonly Option<bool> _check = new("--check")
    {
        Description = "Only checks whether the backup is complete and compatible with this release.",
    };

    private static readonly Option<bool> _replace = new("--replace")
    {
        Description = "Replaces an existing shop. A local system is stopped first.",
    };

    private static readonly Option<string?> _secrets = new("--secrets")
    {
        Description = "The backup's secrets file, or a folder that has it. Default: the folder of backup secrets.",
    };

    private static readonly Option<bool> _withoutSecrets = new("--without-secrets")
    {
        Description = "Continues if the secrets file is lost; customers are then not recognised by older hashes.",
    };

    private static readonly Option<bool> _secretsOnly = new("--secrets-only")
    {
        Description = "Only writes the backup's secrets into the folder in ECOM_SECRETS.",
    };

    private static readonly Option<bool> _docker = new("--docker")
    {
        Description = "Restores into containers, as ./ecom up --docker starts them.",
    };

    private static readonly Option<bool> _changeServers = new("--change-servers")
    {
        Description = "Allows restoring to different servers than before.",
    };

    public static Command Create()
    {
        var command = new Command("restore", "Restores the shop from a backup and starts a local system.")
        {
            _folder, _check, _replace, _secrets, _withoutSecrets, _secretsOnly, _docker, _changeServers,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var folder = BackupCommand.NormalisePath(parsed.GetValue(_folder)!);
        var secrets = parsed.GetValue(_secrets);
        var options = new RestoreOptions
        {
            Up = new UpOptions
            {
                Docker = parsed.GetValue(_docker),
                ChangeServers = parsed.GetValue(_changeServers),
            },
            Replace = parsed.GetValue(_replace),
            Secrets = Directory.Exists(secrets) ? null : secrets,
            SecretsFolder = Directory.Exists(secrets) ? secrets : BackupSettings.Resolve().Secrets,
            WithoutSecrets = parsed.GetValue(_withoutSecrets),
            SecretsOnly = parsed.GetValue(_secretsOnly),
        };
        var result = await Terminal.RunAsync("restoring", report =>
            parsed.GetValue(_check) ? CheckAsync(folder, options, report, cancellation)
            : ContainerFiles.FromEnvironment() is { } files ? RestoreAsync(files, folder, options, report, cancellation)
            : RestoreLocalAsync(folder, options, report, cancellation));
        Terminal.Write(result);
    }

    private static async Task<string> CheckAsync(
        string folder, RestoreOptions options, Action<string> report, CancellationToken cancellation)
    {
        var backup = await BackupManifest.ReadAsync(folder, report, cancellation);
        report(DataRestore.DescribeEffects(options.WithoutSecrets));
        var result = $"The backup is complete: {backup.Events:N0} events, as of {backup.TakenAt:u}"
            + (backup.DescribeMissingModels() is { } warning ? $"\nWarning: {warning}" : "");
        try
        {
            if ((options.Secrets ?? BackupSecrets.Find(options.SecretsFolder, folder, backup)) is { } path)
            {
                await BackupSecrets.ReadAsync(path, backup, cancellation);
            }

            return result;
        }
        catch (SetupException failure)
        {
            // An installation that still has the privacy key does not need the file.
            return $"{result}\nWarning: {failure.Message}";
        }
    }

    private static async Task<string> RestoreLocalAsync(
        string folder, RestoreOptions options, Action<string> report, CancellationToken cancellation)
    {
        if (options.SecretsOnly)
        {
            throw new SetupException("--secrets-only needs a secrets folder in ECOM_SECRETS.");
        }

        var restore = await new SystemRestore(new InstanceDirectory(Repository.MainInstance))
            .RunAsync(folder, options, report, cancellation);
        return $"{Describe(restore)}\nTo compare all services with the events: ./ecom verify";
    }

    private static async Task<string> RestoreAsync(
        ContainerFiles files,
        string folder,
        RestoreOptions options,
        Action<string> report,
        CancellationToken cancellation)
    {
        if (options.Up.Docker || options.Up.ChangeServers)
        {
            throw new SetupException("--docker and --change-servers apply only to a system that ./ecom up starts.");
        }

        var restore = await DataRestore.PrepareAsync(files, folder, options, report, cancellation);
        if (options.SecretsOnly)
        {
            await restore.RestoreFilesAsync(cancellation);
            return $"{files.Root} has the backup's secrets. Update the Kubernetes Secrets, and then restore the data.";
        }

        var settings = ContainerFiles.ReadVariables(folder) is [_, ..] variables
            ? "First give the services these settings of the backup. Without them, they may delete history or mix "
                + $"currencies.\n  {string.Join("\n  ", variables)}\n"
            : "";
        if (restore.SecretSettings.Any())
        {
            settings += $"The secrets file has these settings too: {string.Join(", ", restore.SecretSettings)}.\n";
        }

        await restore.RunAsync(ContainerFiles.ReadServers(), report, cancellation);
        return $"{Describe(restore)}\n{settings}Start the services with \"docker compose up --wait\", or scale "
            + "them up in Kubernetes. Then run the command \"verify\", which waits until they have recovered.";
    }

    private static string Describe(DataRestore restore) =>
        $"The shop is as it was at {restore.Backup.TakenAt:u}, with {restore.Backup.Events:N0} events.\n"
        + (restore.IsPaused
            ? "Tracking and checkout work, but people's accounts, destinations, webhooks and connectors' pulls are "
                + "PAUSED. Sign in with ./ecom people link, and repeat the erasures, withdrawals of consent and "
                + "changes of access since the backup. Then run ./ecom resume."
            : "Later erasures, withdrawals of consent and changes of access stay in force.");
}
