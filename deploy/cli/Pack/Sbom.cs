using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Xml.Linq;

namespace Ecom.Cli.Pack;

/// <summary>Creates a software bill of materials in the format CycloneDX 1.6.</summary>
/// <remarks>
/// A dependency is listed if one of its code files is shipped. The project files cannot tell this, because some private
/// references are build tools, and others supply browser scripts or native libraries.
/// </remarks>
internal static class Sbom
{
    /// <summary>Adds what the manifests of packages omit: licences, and the libraries that they bundle.</summary>
    public const string AdditionsFile = "deploy/sbom-additions.json";

    /// <summary>Returns the paths of the assemblies, native libraries and scripts in a NuGet package.</summary>
    public static string[] ListCode(string package)
    {
        using var archive = ZipFile.OpenRead(package);
        return [.. archive.Entries.Select(entry => entry.FullName).Where(IsCode)];
    }

    public static bool IsCode(string path) => Path.GetExtension(path) is ".dll" or ".so" or ".js";

    /// <param name="root">The checkout, which has been built.</param>
    /// <param name="version">The version of the release.</param>
    /// <param name="files">The paths of the code files that are shipped.</param>
    public static JsonObject Create(string root, string version, IEnumerable<string> files)
    {
        var shipped = files.ToLookup(path => Path.GetFileName(path));
        var additions = JsonNode.Parse(File.ReadAllBytes(Path.Combine(root, AdditionsFile)))!;
        var components =
            from package in new Dependencies(root).Packages
            let paths = package.Files.SelectMany(file => shipped[Path.GetFileName(file)]).Distinct().ToArray()
            where paths.Length > 0
            orderby package.Name
            select Describe(package, paths, additions[$"{package.Name}@{package.Version}"]?.AsObject() ?? []);
        return ToJson(new
        {
            bomFormat = "CycloneDX",
            specVersion = "1.6",
            serialNumber = $"urn:uuid:{Guid.NewGuid()}",
            version = 1,
            metadata = new
            {
                timestamp = TimeProvider.System.GetUtcNow(),
                component = new { type = "application", name = "Ecom", version },
            },
            components,
        });
    }

    private static JsonObject Describe(Dependency package, string[] paths, JsonObject additions)
    {
        var manifest = XDocument.Load(Directory.GetFiles(package.Folder, "*.nuspec")[0])
            .Descendants().ToLookup(element => element.Name.LocalName);
        var component = ToJson(new
        {
            type = "library",
            name = package.Name,
            version = package.Version,
            purl = $"pkg:nuget/{package.Name}@{package.Version}",
            authors = manifest["authors"].Select(authors => new { name = authors.Value }),
            copyright = manifest["copyright"].FirstOrDefault()?.Value
                ?? $"Copyright {manifest["authors"].First().Value}",
            licenses = manifest["license"].Where(licence => (string?)licence.Attribute("type") == "expression")
                .Select(licence => new { expression = licence.Value }),
            evidence = new { occurrences = paths.Select(location => new { location }) },
        });
        foreach (var (name, value) in additions)
        {
            component[name] = value?.DeepClone();
        }

        return component;
    }

    private static JsonObject ToJson(object value) => JsonSerializer.SerializeToNode(value)!.AsObject();
}
