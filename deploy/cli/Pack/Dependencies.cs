using System.Text.Json.Nodes;
using Ecom.Cli.Services;

namespace Ecom.Cli.Pack;

/// <summary>A restored NuGet package, with the paths of the files in its folder.</summary>
internal sealed record Dependency(string Name, string Version, string Folder, string[] Files);

/// <summary>Reads what NuGet has restored for the projects that are shipped.</summary>
internal sealed class Dependencies(string root)
{
    // Only the last project lists libtorch.
    private readonly JsonNode[] _assets =
    [
        .. ServiceDefinition.All.Select(service => service.Assembly).Concat(["Ecom.Cli", "Ecom.Algorithms.Deep"])
            .Select(project => Path.Combine(root, "artifacts", "obj", project, "project.assets.json"))
            .Select(path => JsonNode.Parse(File.ReadAllBytes(path))!),
    ];

    /// <summary>The known vulnerabilities, or the reason why they could not be looked up.</summary>
    public IEnumerable<string> AuditWarnings => _assets
        .SelectMany(assets => assets["logs"]?.AsArray() ?? [])
        .Where(log => $"{log!["code"]}".StartsWith("NU190", StringComparison.Ordinal))
        .Select(log => $"{log!["message"]}")
        .Distinct();

    public IEnumerable<Dependency> Packages => _assets.SelectMany(ReadPackages).DistinctBy(package => package.Folder);

    private static IEnumerable<Dependency> ReadPackages(JsonNode assets) =>
        from library in assets["libraries"]!.AsObject()
        where (string?)library.Value!["type"] == "package"
        let identity = library.Key.Split('/')
        let folder = assets["packageFolders"]!.AsObject()
            .Select(cache => Path.Combine(cache.Key, $"{library.Value!["path"]}")).First(Directory.Exists)
        select new Dependency(
            identity[0], identity[1], folder, [.. library.Value!["files"]!.AsArray().GetValues<string>()]);
}
