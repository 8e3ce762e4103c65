using System.Text.Json.Nodes;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Cli.Pack;

/// <summary>The contents and output folder of <c>./ecom pack</c>.</summary>
internal sealed record PackOptions
{
    public required string Folder { get; init; }

    /// <summary>Whether to also pack the native library of the deep models.</summary>
    public bool Deep { get; init; }

    /// <summary>Whether to pack only the command, without the clients.</summary>
    public bool CommandOnly { get; init; }

    /// <summary>Whether the programs are already built.</summary>
    public bool Built { get; init; }
}

/// <summary>Builds the packages of a checkout.</summary>
internal sealed class Packager(PackOptions options, Release release, Action<string> report)
{
    private const string BrowserClient = "shared/ecom-browser";

    // A temporary staging folder, deleted after each run.
    private readonly string _stage = Path.Combine(Repository.MainInstance, "pack");

    /// <returns>Paths of the packages, followed by that of their bill of materials.</returns>
    /// <exception cref="SetupException">A part cannot be built. The message has the errors.</exception>
    public async Task<IReadOnlyList<string>> RunAsync(CancellationToken cancellation)
    {
        Directory.CreateDirectory(options.Folder);
        if (!options.Built)
        {
            report("building");
            await ReleaseBuild.RunAsync(ReleaseBuild.Product, cancellation);
        }

        report("packing");
        try
        {
            var parts = new List<Task<string>> { PackCommandAsync(cancellation) };
            if (!options.CommandOnly)
            {
                var client = PackAsync("shared/Ecom.Client", "Ecom.Client", ["--no-build"], cancellation);
                parts.AddRange([client, PackBrowserClientAsync(client, cancellation)]);
            }

            if (options.Deep)
            {
                parts.Add(PackAsync("deploy/deep", "Ecom.Deep", [], cancellation));
            }

            var packages = await Task.WhenAll(parts);
            return [.. packages, await WriteSbomAsync(packages, cancellation)];
        }
        finally
        {
            // An early failure leaves no folder, and deleting it would hide the original error.
            if (Directory.Exists(_stage))
            {
                Directory.Delete(_stage, recursive: true);
            }
        }
    }

    // The browser client contains no third-party code.
    private async Task<string> WriteSbomAsync(string[] packages, CancellationToken cancellation)
    {
        var files = packages.Where(package => Path.GetExtension(package) == ".nupkg").SelectMany(Sbom.ListCode);
        var path = Path.Combine(options.Folder, $"ecom-{release.Version}.cdx.json");
        await File.WriteAllTextAsync(path, $"{Sbom.Create(Repository.Root, release.Version, files)}\n", cancellation);
        return path;
    }

    private async Task<string> PackCommandAsync(CancellationToken cancellation)
    {
        var published = ServiceDefinition.All
            .Select(service => FullPath($"artifacts/publish/{service.Assembly}/release")).ToArray();
        foreach (var folder in published.Where(Directory.Exists))
        {
            // Publishing does not remove stale files.
            Directory.Delete(folder, recursive: true);
        }

        await ExternalCommand.RunAsync(
            "dotnet",
            [
                "publish", ReleaseBuild.Product, "-c", "Release", "--no-build", "-v", "q", "--nologo",
                "-nodeReuse:false", "-p:UseAppHost=false",
            ],
            cancellation);
        var command = Path.Combine(_stage, "command");
        var programs = Path.Combine(command, InstalledPackage.ProgramFolder);
        ProgramLayout.Merge(published, programs);
        Notices.Write(Repository.Root, FullPath("artifacts/publish"), command);
        await File.WriteAllTextAsync(
            Path.Combine(programs, InstalledPackage.VersionFile), release.Version, cancellation);
        return await PackAsync("deploy/cli", "Ecom", ["--no-build", $"-p:PublishDir={command}/"], cancellation);
    }

    private async Task<string> PackAsync(
        string project, string package, string[] arguments, CancellationToken cancellation)
    {
        await ExternalCommand.RunAsync(
            "dotnet",
            [
                "pack", FullPath(project), "-c", "Release", "-v", "q", "--nologo", "-nodeReuse:false",
                "-o", options.Folder, $"-p:PackageVersion={release.Version}", $"-p:RepositoryCommit={release.Commit}",
                .. release.Address is { } address
                    ? [$"-p:PackageProjectUrl={address}", $"-p:RepositoryUrl={address}"]
                    : Array.Empty<string>(),
                .. arguments,
            ],
            cancellation);
        return Path.Combine(options.Folder, $"{package}.{release.Version}.nupkg");
    }

    private async Task<string> PackBrowserClientAsync(Task<string> dotnetClient, CancellationToken cancellation)
    {
        await DebianPackages.EnsureAsync([DebianPackages.Npm], report, cancellation);
        await NodeModules.EnsureAsync(BrowserClient, report, cancellation);
        var source = FullPath(BrowserClient);
        await ExternalCommand.RunAsync("npm", ["run", "build", "--prefix", source], cancellation);

        // A copy is packed, since npm takes the version from the file.
        var copy = Directory.CreateDirectory(Path.Combine(_stage, "browser")).FullName;
        ProgramCopy.Update(Path.Combine(source, "dist"), Path.Combine(copy, "dist"));
        File.Copy(Path.Combine(source, "README.md"), Path.Combine(copy, "README.md"));
        var description = JsonNode.Parse(
            await File.ReadAllTextAsync(Path.Combine(source, "package.json"), cancellation))!.AsObject();
        description["version"] = release.Version;
        description["homepage"] = release.Address?.AbsoluteUri;
        description.Remove("devDependencies");
        description.Remove("scripts");
        description["license"] ??= Licence.Read(await dotnetClient, copy) ?? "UNLICENSED";
        await File.WriteAllTextAsync(
            Path.Combine(copy, "package.json"), description.ToJsonString(), cancellation);
        await ExternalCommand.RunAsync("npm", ["pack", copy, "--pack-destination", options.Folder], cancellation);
        return Path.Combine(options.Folder, $"ecom-browser-{release.Version}.tgz");
    }

    private static string FullPath(string path) => Path.Combine(Repository.Root, path);
}
