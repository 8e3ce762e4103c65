namespace Ecom.Cli.Infrastructure;

/// <summary>What a package of Node.js needs to be built and tested.</summary>
internal static class NodeModules
{
    /// <summary>Installs it, unless it is there as the lock file wants it.</summary>
    /// <param name="package">Folder of the package, from the root.</param>
    /// <param name="report">Hears that it is installed.</param>
    /// <param name="cancellation">Ends npm.</param>
    public static async Task EnsureAsync(string package, Action<string> report, CancellationToken cancellation)
    {
        var folder = Path.Combine(Repository.Root, package);
        var installed = new FileInfo(Path.Combine(folder, "node_modules", ".package-lock.json"));
        var wanted = new FileInfo(Path.Combine(folder, "package-lock.json"));
        if (!installed.Exists || installed.LastWriteTimeUtc < wanted.LastWriteTimeUtc)
        {
            report($"installing what {package} needs");
            await ExternalCommand.RunAsync(
                "npm", ["ci", "--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund"], cancellation);
        }
    }
}
