namespace Ecom.Cli.Infrastructure;

/// <summary>Installs the npm dependencies of a Node.js package.</summary>
internal static class NodeModules
{
    /// <summary>Installs the dependencies unless they are up to date with the lock file.</summary>
    /// <param name="package">The package folder, relative to the repository root.</param>
    /// <param name="report">Receives progress messages.</param>
    /// <param name="cancellation">Ends npm.</param>
    public static async Task EnsureAsync(string package, Action<string> report, CancellationToken cancellation)
    {
        var folder = Path.Combine(Repository.Root, package);
        var installed = new FileInfo(Path.Combine(folder, "node_modules", ".package-lock.json"));
        var wanted = new FileInfo(Path.Combine(folder, "package-lock.json"));
        if (!installed.Exists || installed.LastWriteTimeUtc < wanted.LastWriteTimeUtc)
        {
            report($"installing the dependencies of {package}");
            await ExternalCommand.RunAsync(
                "npm", ["ci", "--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund"], cancellation);
        }
    }
}
