using System.IO.Compression;
using System.Xml.Linq;

namespace Ecom.Cli.Pack;

/// <summary>The licence of a NuGet package, which takes it from Directory.Build.props or a file at the root.</summary>
internal static class Licence
{
    /// <summary>The licence as the field "license" of npm has it; null if the package has none.</summary>
    /// <param name="package">Path of the package.</param>
    /// <param name="copyTo">A folder that gets the licence file, if there is one.</param>
    public static string? Of(string package, string? copyTo = null)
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
