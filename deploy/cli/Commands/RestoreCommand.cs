using System.CommandLine;
using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom restore</c></summary>
internal static class RestoreCommand
{
    private static readonly Argument<string> _folder = new("folder") { Description = "What ./ecom backup wrote." };

    private static readonly Option<bool> _check = new("--check")
    {
        Description = "Only checks whether the backup is complete and compatible with this release.",
    };

    private static readonly Option<bool> _replace = new("--replace")
    {
        Description = "Stops the system if it runs, and replaces its shop.",
    };

    private static readonly Option<string?> _secrets = new("--secrets")
    {
        Description = "File with the privacy key and the API keys. Default: FOLDER.secrets.json.",
    };

    private static readonly Option<bool> _withoutSecrets = new("--without-secrets")
    {
        Description = "Continues if the secrets file is lost; customers are then not recognised by older hashes.",
    };

    private static readonly Option<bool> _docker = new("--docker")
    {
        Description = "Restores into containers, as ./ecom up --docker starts them.",
    };

    private static readonly Option<bool> _changeServers = new("--change-servers")
    {
        Description = "Restores into other servers than the system ran on.",
    };

    public static Command Create()
    {
        var command = new Command("restore", "Restores the shop from a backup and starts the system.")
        {
            _folder, _check, _replace, _secrets, _withoutSecrets, _docker, _changeServers,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var folder = BackupCommand.NormalisePath(parsed.GetValue(_folder)!);
        var options = new RestoreOptions
        {
            Up = new UpOptions
            {
                Docker = parsed.GetValue(_docker),
                ChangeServers = parsed.GetValue(_changeServers),
            },
            Replace = parsed.GetValue(_replace),
            Secrets = parsed.GetValue(_secrets),
            WithoutSecrets = parsed.GetValue(_withoutSecrets),
        };
        BackupManifest? backup = null;
        await Terminal.RunAsync("restoring", async report => backup = parsed.GetValue(_check)
            ? await BackupManifest.ReadAsync(folder, report, cancellation)
            : await new SystemRestore(new InstanceDirectory(Repository.MainInstance))
                .RunAsync(folder, options, report, cancellation));
        Terminal.Write(parsed.GetValue(_check)
            ? $"The backup is complete: {backup!.Events:N0} events, as of {backup.TakenAt:u}"
            : $"The shop is as it was at {backup!.TakenAt:u}, with {backup.Events:N0} events. "
                + "To compare all services with them: ./ecom verify");
        return 0;
    }
}
