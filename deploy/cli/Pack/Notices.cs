using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Ecom.Cli.Pack;

/// <summary>Collects the copyright notices and licence texts that must accompany the bundled packages.</summary>
internal static partial class Notices
{
    public const string FileName = "THIRD-PARTY-NOTICES.txt";

    /// <summary>Has the text of each licence by its SPDX id, because most packages only name their licence.</summary>
    public const string TextFolder = "deploy/licences";

    public const string Missing = "Its licence text is not included.";

    /// <summary>Writes the notices of all programs below <paramref name="programs"/> into a folder.</summary>
    /// <exception cref="SetupException">There are no programs.</exception>
    public static void Write(string root, string programs, string target)
    {
        string[] files = Directory.Exists(programs)
            ? [.. Directory.EnumerateFiles(programs, "*", SearchOption.AllDirectories).Where(Sbom.IsCode)]
            : [];
        if (files.Length == 0)
        {
            throw new SetupException($"{programs} has no programs. Name a folder that dotnet publish has filled.");
        }

        File.WriteAllText(Path.Combine(target, FileName), Create(root, files));
    }

    /// <summary>Lists the packages of the given code files, followed by each distinct text.</summary>
    public static string Create(string root, IEnumerable<string> files)
    {
        var packages = new Dependencies(root).Packages.ToLookup(package => $"{package.Name} {package.Version}");
        var notices = (
            from package in Sbom.Create(root, Release.Line, files)["components"]!.AsArray()
            from component in (package["components"]?.AsArray() ?? []).Prepend(package)
            let name = $"{component["name"]} {component["version"]}".TrimEnd()
            let licence = GetLicence(component)
            let paths = FindStandardTexts(root, licence).Concat(packages[name].SelectMany(FindOwnTexts))
            select (
                Name: name,
                Line: $"{name} ({licence}) {component["copyright"]}".TrimEnd(),
                Texts: paths.Select(File.ReadAllText).ToArray())).ToArray();
        var list = notices.Select(notice => notice.Texts.Length > 0 ? notice.Line : $"{notice.Line} {Missing}");
        var texts =
            from notice in notices
            from text in notice.Texts
            group notice.Name by text into same
            select $"\n{new string('=', 80)}\nThe following text applies to {string.Join(", ", same)}.\n\n{same.Key}";
        return string.Join('\n', list.Prepend("Ecom's programs contain these libraries.\n").Concat(texts));
    }

    private static string GetLicence(JsonNode component) => string.Join(
        " AND ", component["licenses"]!.AsArray().Select(one => one!["expression"] ?? one["license"]!["name"]));

    private static IEnumerable<string> FindStandardTexts(string root, string expression) =>
        expression.Split(' ', '(', ')').Select(id => Path.Combine(root, TextFolder, $"{id}.txt")).Where(File.Exists);

    private static IEnumerable<string> FindOwnTexts(Dependency package) =>
        package.Files.Where(file => TextName().IsMatch(file)).Select(file => Path.Combine(package.Folder, file));

    [GeneratedRegex("^[^/]*(licen[cs]e|notice|copying)[^/]*$", RegexOptions.IgnoreCase)]
    private static partial Regex TextName();
}
