using System.IO.Compression;
using System.Xml.Linq;

namespace Ecom.Cli.Pack;

/// <summary>
/// Reads the licence of a NuGet package, which comes from Directory.Build.props or a file in the repository root.
/// </summary>
internal static class Licence
{
    /// <summary>Returns the licence in the format of npm's "license" field; null if the package has none.</summary>
    /// <param name="package">Path of the package.</param>
    /// <param name="copyTo">The folder to which the licence file is copied, if there is one.</param>
    public static string? Read(string package, string? copyTo = null)
    {
        using var archive = ZipFile.OpenRead(package);
        using var manifest = archive.Entries
            .Single(entry => entry.FullName.EndsWith(".nuspec", StringComparison.Ordinal)).Open();
        var licence = XDocument.Load(manifest).Descendants().FirstOrDefault(one => one.Name.LocalName == "license");
        if (licence is null || (string?)licence.Attribute("type") != "file")
        {
            return licence?.Value;
        }

        var file = archive.GetEntry(licence.Value)!;
        if (copyTo is not null)
        {
            file.ExtractToFile(Path.Combine(copyTo, file.Name), overwrite: true);
        }

        return $"SEE LICENSE IN {file.Name}";
    }
}
