using System.CommandLine;
using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom backup</c></summary>
internal static class BackupCommand
{
    public static Command Create()
    {
        var folder = new Argument<string>("folder") { Description = "A new folder, ideally on another disk." };
        var secrets = new Option<string?>("--secrets")
        {
            Description = "File for privacy key and API keys. Default: FOLDER.secrets.json, next to the folder.",
        };
        var command = new Command("backup", "Backs up the shop to a folder while the system is running.")
        {
            folder, secrets,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            NormalisePath(parsed.GetValue(folder)!), parsed.GetValue(secrets), cancellation));
        return command;
    }

    /// <summary>Returns the full path without a trailing separator, so that a suffix can be appended.</summary>
    public static string NormalisePath(string folder) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));

    private static async Task<int> RunAsync(string folder, string? secretsFile, CancellationToken cancellation)
    {
        var secrets = secretsFile is null ? BackupSecrets.GetPath(folder) : Path.GetFullPath(secretsFile);
        if (ComposeContainer.IsCurrent)
        {
            var mounts = Directory.GetLogicalDrives();
            ComposeContainer.RequireOnHost(folder, mounts);
            ComposeContainer.RequireOnHost(secrets, mounts);
        }

        var backup = ContainerFiles.FromEnvironment() is { } files
            ? new SystemBackup(files, ContainerFiles.ReadServers().Postgres, TimeProvider.System)
            : SystemBackup.ForInstance(new InstanceDirectory(Repository.MainInstance));
        BackupManifest? manifest = null;
        await Terminal.RunAsync("copying", async report =>
            manifest = await backup.RunAsync(folder, secrets, report, cancellation));
        Terminal.Write(
            $"{folder}: {manifest!.Events:N0} events, {manifest.Contents.Sum(file => file.Bytes) / 1e6:N0} MB, "
            + $"as of {manifest.TakenAt:u}");
        Terminal.Write($"{secrets}: the privacy key and the API keys. Store this file separately from the backup.");
        if (manifest.DescribeMissingModels() is { } warning)
        {
            Terminal.Write($"Warning: {warning}");
        }

        return 0;
    }
}
