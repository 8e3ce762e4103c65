using System.CommandLine;
using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom backup</c></summary>
internal static class BackupCommand
{
    public static Command Create()
    {
        var folder = new Argument<string?>("folder")
        {
            Description = "A new folder, which Ecom never deletes. Default: one among the scheduled backups.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var secrets = new Option<string?>("--secrets")
        {
            Description = "File for the privacy key and the API keys. Default: one in the folder of backup secrets.",
        };
        var scheduled = new Option<bool>("--scheduled")
        {
            Description = "Keeps running, and takes each backup that is due. Every installation starts this itself.",
        };
        var command = new Command("backup", "Backs up the shop while the system is running.")
        {
            folder, secrets, scheduled,
        };
        command.Validators.Refuse(
            result => result.GetValue(folder) is null
                ? result.GetValue(secrets) is not null
                : result.GetValue(scheduled),
            "--secrets needs a folder, and --scheduled takes none.");
        command.SetAction((parsed, cancellation) => parsed.GetValue(scheduled)
            ? new BackupSchedule(FindBackup(), TimeProvider.System).RunAsync(Log, cancellation)
            : RunAsync(parsed.GetValue(folder), parsed.GetValue(secrets), cancellation));
        return command;
    }

    /// <summary>Returns the full path without a trailing separator, so that a suffix can be appended.</summary>
    public static string NormalisePath(string folder) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));

    private static void Log(string line) => Terminal.Write($"{TimeProvider.System.GetUtcNow().UtcDateTime:O} {line}");

    private static SystemBackup FindBackup() => ContainerFiles.FromEnvironment() is { } files
        ? new SystemBackup(files, ContainerFiles.ReadServers().Postgres, TimeProvider.System)
        {
            Settings = BackupSettings.Resolve(),
        }
        : SystemBackup.ForInstance(new InstanceDirectory(Repository.MainInstance));

    private static async Task RunAsync(string? folder, string? secrets, CancellationToken cancellation)
    {
        (folder, secrets) = (ToHostPath(folder), ToHostPath(secrets));
        var backup = FindBackup();
        await Terminal.RunAsync("copying", async report =>
        {
            if (folder is null)
            {
                var schedule = new BackupSchedule(backup, TimeProvider.System);
                folder = await schedule.TakeAsync(onlyIfDue: false, report, cancellation);
                return;
            }

            await backup.RunAsync(folder, secrets, report, cancellation);
        });
        var manifest = BackupManifest.Find(folder!)!;
        Terminal.Write(
            $"{folder}: {manifest.Events:N0} events, {manifest.Contents.Sum(file => file.Bytes) / 1e6:N0} MB, "
            + $"as of {manifest.TakenAt:u}");
        Terminal.Write((secrets ?? BackupSecrets.Find(backup.Settings.Secrets, folder!, manifest)) is { } file
            ? $"{file}: the privacy key and the API keys. Keep this file apart from the backup."
            : "A restore also needs your secrets folder. To get its keys as a file, use --secrets.");
        if (manifest.DescribeMissingModels() is { } warning)
        {
            Terminal.Write($"Warning: {warning}");
        }
    }

    private static string? ToHostPath(string? path)
    {
        if (path is not null && ComposeContainer.IsCurrent)
        {
            ComposeContainer.RequireOnHost(NormalisePath(path), Directory.GetLogicalDrives());
        }

        return path is null ? null : NormalisePath(path);
    }
}
