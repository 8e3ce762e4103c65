using System.Text.RegularExpressions;

namespace Ecom.Cli.Testing;

/// <summary>
/// Finds the test classes affected by changed files. Tests and tools are traced file by file through the names they
/// use. A service or shared library counts as one unit, because tests host it as one.
/// </summary>
internal sealed partial class AffectedTests
{
    private const string Command = "ecom-cli";

    private readonly Dictionary<string, SourceFile> _sources;
    private readonly Dictionary<string, Library> _libraries;

    /// <param name="files">Text of each C# source and project file, by its path in the repository.</param>
    public AffectedTests(IReadOnlyDictionary<string, string> files)
    {
        _libraries = files.Where(file => Path.GetExtension(file.Key) == ".csproj" && IsLibraryPath(file.Key))
            .ToDictionary(file => Path.GetDirectoryName(file.Key)!, file => new Library(
                Path.GetFileNameWithoutExtension(file.Key),
                [.. ProjectReference().Matches(file.Value).Select(match => match.Groups[1].Value)]));
        _sources = files.Where(file => Path.GetExtension(file.Key) == ".cs" && !IsLibraryPath(file.Key))
            .ToDictionary(file => file.Key, file => new SourceFile(file.Value));
    }

    /// <summary>Returns the full names of the affected test classes; null if all tests may be affected.</summary>
    /// <param name="changed">The changed repository paths, including deleted files.</param>
    public IReadOnlyList<string>? Find(IReadOnlyCollection<string> changed)
    {
        if (changed.Any(path => BuildFile().IsMatch(path)))
        {
            return null;
        }

        var libraries = GetLibraries(changed);
        var named = changed.Where(path => !_sources.ContainsKey(path) && FindLibrary(path) is null)
            .SelectMany(path => path.Split('/').Skip(path.Contains('/') ? 1 : 0)).ToHashSet();

        // Some tests start the command as a process, and the importer is part of it.
        if (libraries.Contains("Ecom.Import")
            || changed.Any(path => path.StartsWith("deploy/cli/", StringComparison.Ordinal)))
        {
            named.Add(Command);
        }

        var reached = _sources
            .Where(source => changed.Contains(source.Key)
                || libraries.Any(source.Value.Uses)
                || named.Any(name => source.Value.Quotes(name) && (name != Command || IsTestPath(source.Key))))
            .Select(source => source.Value).ToHashSet();
        for (var last = reached.ToList(); last.Count > 0; reached.UnionWith(last))
        {
            last = [.. _sources.Values.Where(source => !reached.Contains(source) && last.Any(source.Uses))];
        }

        return [.. reached.SelectMany(source => source.TestClasses).Order(StringComparer.Ordinal)];
    }

    /// <summary>Returns the full names of the test classes declared in the files.</summary>
    public IReadOnlyList<string> FindDeclared(IEnumerable<string> paths) =>
        [.. paths.Where(_sources.ContainsKey).SelectMany(path => _sources[path].TestClasses)];

    private static bool IsTestPath(string path) => path.StartsWith("tests/", StringComparison.Ordinal);

    // Returns the changed libraries and all that depend on them.
    private HashSet<string> GetLibraries(IEnumerable<string> changed)
    {
        var found = changed.Select(FindLibrary).OfType<Library>().Select(library => library.Name).ToHashSet();
        for (var count = 0; count < found.Count;)
        {
            count = found.Count;
            found.UnionWith(_libraries.Values.Where(library => library.References.Any(found.Contains))
                .Select(library => library.Name).ToArray());
        }

        return found;
    }

    private Library? FindLibrary(string path) =>
        _libraries.FirstOrDefault(library => path.StartsWith(library.Key + "/", StringComparison.Ordinal)).Value;

    private static bool IsLibraryPath(string path) =>
        path.StartsWith("services/", StringComparison.Ordinal) || path.StartsWith("shared/", StringComparison.Ordinal);

    // Matches global build files, and the project and lock files of projects that are traced file by file.
    [GeneratedRegex(@"^[^/]*\.(?:props|targets|json|sln|txt)$|^(?:tests|deploy)/.*(?:\.csproj|packages\.lock\.json)$")]
    private static partial Regex BuildFile();

    [GeneratedRegex("""<ProjectReference Include="[^"]*?([\w.]+)\.csproj""")]
    private static partial Regex ProjectReference();

    private sealed record Library(string Name, IReadOnlyList<string> References);
}
