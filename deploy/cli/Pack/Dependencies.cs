using System.Text.Json.Nodes;
using Ecom.Cli.Services;

namespace Ecom.Cli.Pack;

/// <summary>A restored NuGet package, with the paths of the files in its folder.</summary>
internal sealed record Dependency(string Name, string Version, string Folder, string[] Files);

/// <summary>Reads what NuGet has restored for the projects that are shipped.</summary>
internal sealed class Dependencies(string root)
{
    // Ecom.Deep lists libtorch, and is restored only when it is needed.
    private readonly JsonNode[] _assets =
    [
        .. from project in ServiceDefinition.All.Select(service => service.Assembly).Concat(["Ecom.Cli", "Ecom.Deep"])
           let path = Path.Combine(root, "artifacts", "obj", project, "project.assets.json")
           where project != "Ecom.Deep" || File.Exists(path)
           select JsonNode.Parse(File.ReadAllBytes(path))!,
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
        from folder in assets["packageFolders"]!.AsObject()
            .Select(cache => Path.Combine(cache.Key, $"{library.Value!["path"]}")).Where(Directory.Exists).Take(1)
        select new Dependency(
            identity[0], identity[1], folder, [.. library.Value!["files"]!.AsArray().GetValues<string>()]);
}
