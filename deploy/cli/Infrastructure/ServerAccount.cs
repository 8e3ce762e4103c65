namespace Ecom.Cli.Infrastructure;

/// <summary>The unprivileged user that a server runs as when the command runs as root.</summary>
/// <param name="name">The user that the server's package creates.</param>
internal sealed class ServerAccount(string name)
{
    /// <summary>The environment variable that selects the data folder of new servers.</summary>
    public const string DataVariable = "ECOM_SERVER_DATA";

    private const string Reachable = "/var/tmp";

    private bool Applies => Environment.IsPrivilegedProcess && name.Length > 0;

    /// <summary>
    /// Wraps a command to run as this user. <c>setpriv</c> uses exec, so the process id does not change.
    /// </summary>
    public IReadOnlyList<string> Command(params string[] command) =>
        Applies
            ? ["setpriv", $"--reuid={name}", $"--regid={name}", "--init-groups", .. command]
            : command;

    public async Task RunAsync(string[] command, CancellationToken cancellation)
    {
        var wrapped = Command(command);
        await ExternalCommand.RunAsync(wrapped[0], wrapped.Skip(1), cancellation);
    }

    public async Task SetOwnerAsync(string path, CancellationToken cancellation)
    {
        if (Applies)
        {
            await ExternalCommand.RunAsync("chown", ["-R", $"{name}:", path], cancellation);
        }
    }

    /// <summary>Returns the server's folder in the instance, and creates it if it is missing.</summary>
    /// <remarks>
    /// If <see cref="DataVariable"/> is set, a new folder is a link to a folder there. If the user cannot access the
    /// instance, as with a checkout in /root, it links to /var/tmp, which is accessible to all and survives a reboot.
    /// </remarks>
    public async Task<string> FolderAsync(InstanceDirectory instance, string server, CancellationToken cancellation)
    {
        var link = new DirectoryInfo(Path.Combine(instance.Root, server));
        var wanted = link.Exists ? null : Environment.GetEnvironmentVariable(DataVariable);
        var elsewhere = (link.LinkTarget is { } target ? Path.GetFullPath(target, instance.Root) : null)
            ?? (!string.IsNullOrEmpty(wanted) ? GetDataPath(wanted, instance, server)
                : await CanAccessAsync(instance.Root, cancellation) ? null
                : GetDataPath(Reachable, instance, server));
        if (elsewhere is not null)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(elsewhere)!);
            await RequireOwnAsync(Path.GetDirectoryName(elsewhere)!, cancellation);
            if (link.LinkTarget is null)
            {
                Directory.CreateSymbolicLink(link.FullName, elsewhere);
            }
        }

        var folder = Directory.CreateDirectory(elsewhere ?? link.FullName).FullName;
        await SetOwnerAsync(folder, cancellation);
        return folder;
    }

    /// <summary>Returns a warning if the data folder of an earlier start is missing; null otherwise.</summary>
    public static string? GetWarning(InstanceDirectory instance, string server) =>
        new DirectoryInfo(Path.Combine(instance.Root, server)).LinkTarget is { } target
            && Path.GetFullPath(target, instance.Root) is var folder && !Directory.Exists(folder)
                ? $"WARNING: {server} starts without its data: {folder} is missing and is made again, empty. If its "
                    + "disk is not mounted, run ./ecom down, mount it, and run ./ecom up."
                : null;

    public static void Purge(InstanceDirectory instance, string server)
    {
        var folder = new DirectoryInfo(Path.Combine(instance.Root, server));

        // Delete a link's target only if it was created for this instance.
        var elsewhere = folder.LinkTarget is { } target
            && target.EndsWith(GetDataPath("/", instance, server), StringComparison.Ordinal)
                ? target
                : GetDataPath(Reachable, instance, server);
        if (folder.LinkTarget is not null)
        {
            // File.Delete also removes a dangling link.
            File.Delete(folder.FullName);
        }

        foreach (var path in new[] { folder.FullName, elsewhere }.Where(Directory.Exists))
        {
            Directory.Delete(path, recursive: true);
        }

        if (new DirectoryInfo(elsewhere).Parent is { Exists: true } parent && !parent.EnumerateFileSystemInfos().Any())
        {
            parent.Delete();
        }
    }

    private static string GetDataPath(string folder, InstanceDirectory instance, string server) =>
        Path.GetFullPath(Path.Combine(folder, "ecom-" + instance.Hash, server));

    private async Task<bool> CanAccessAsync(string path, CancellationToken cancellation)
    {
        var test = Command("test", "-x", path);
        return (await ExternalCommand.TryRunAsync(test[0], test.Skip(1), cancellation)).ExitCode == 0;
    }

    // /var/tmp and /dev/shm are world-writable, so a folder created by another user must not be used.
    private static async Task RequireOwnAsync(string path, CancellationToken cancellation)
    {
        var owner = await ExternalCommand.RunAsync("stat", ["-c", "%U", path], cancellation);
        if (owner.Trim() != Environment.UserName || new DirectoryInfo(path).LinkTarget is not null)
        {
            throw new SetupException($"{path} belongs to {owner.Trim()}; remove it and try again.");
        }
    }
}
