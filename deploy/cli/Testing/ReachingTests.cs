using System.Text.RegularExpressions;

namespace Ecom.Cli.Testing;

/// <summary>
/// Finds the test classes that can reach a changed file. Tests and tools are followed file by file, by the names that
/// they use; a service or a shared library counts as a whole, because a test hosts it as a whole.
/// </summary>
internal sealed partial class ReachingTests
{
    private const string Command = "ecom-cli";

    private readonly Dictionary<string, SourceFile> _sources;
    private readonly Dictionary<string, Library> _libraries;

    /// <param name="files">Text of each C# source and project file, by its path in the repository.</param>
    public ReachingTests(IReadOnlyDictionary<string, string> files)
    {
        _libraries = files.Where(file => Path.GetExtension(file.Key) == ".csproj" && IsOfLibrary(file.Key))
            .ToDictionary(file => Path.GetDirectoryName(file.Key)!, file => new Library(
                Path.GetFileNameWithoutExtension(file.Key),
                [.. ProjectReference().Matches(file.Value).Select(match => match.Groups[1].Value)]));
        _sources = files.Where(file => Path.GetExtension(file.Key) == ".cs" && !IsOfLibrary(file.Key))
            .ToDictionary(file => file.Key, file => new SourceFile(file.Value));
    }

    /// <summary>Full names of the test classes; null if the change can reach every test.</summary>
    /// <param name="changed">Paths in the repository, also of files that are gone.</param>
    public IReadOnlyList<string>? Of(IReadOnlyCollection<string> changed)
    {
        if (changed.Any(path => BuildFile().IsMatch(path)))
        {
            return null;
        }

        var libraries = LibrariesOf(changed);
        var named = changed.Where(path => !_sources.ContainsKey(path) && LibraryOf(path) is null)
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
                || named.Any(name => source.Value.Quotes(name) && (name != Command || IsOfTests(source.Key))))
            .Select(source => source.Value).ToHashSet();
        for (var last = reached.ToList(); last.Count > 0; reached.UnionWith(last))
        {
            last = [.. _sources.Values.Where(source => !reached.Contains(source) && last.Any(source.Uses))];
        }

        return [.. reached.SelectMany(source => source.TestClasses).Order(StringComparer.Ordinal)];
    }

    /// <summary>Full names of the test classes that stand in some files.</summary>
    public IReadOnlyList<string> In(IEnumerable<string> paths) =>
        [.. paths.Where(_sources.ContainsKey).SelectMany(path => _sources[path].TestClasses)];

    private static bool IsOfTests(string path) => path.StartsWith("tests/", StringComparison.Ordinal);

    // The changed ones and all that are built on them.
    private HashSet<string> LibrariesOf(IEnumerable<string> changed)
    {
        var found = changed.Select(LibraryOf).OfType<Library>().Select(library => library.Name).ToHashSet();
        for (var count = 0; count < found.Count;)
        {
            count = found.Count;
            found.UnionWith(_libraries.Values.Where(library => library.BuiltOn.Any(found.Contains))
                .Select(library => library.Name).ToArray());
        }

        return found;
    }

    private Library? LibraryOf(string path) =>
        _libraries.FirstOrDefault(library => path.StartsWith(library.Key + "/", StringComparison.Ordinal)).Value;

    private static bool IsOfLibrary(string path) =>
        path.StartsWith("services/", StringComparison.Ordinal) || path.StartsWith("shared/", StringComparison.Ordinal);

    // What the build of everything reads, and projects whose sources are followed one by one.
    [GeneratedRegex(@"^[^/]*\.(?:props|targets|json|sln|txt)$|^(?:tests|deploy)/.*(?:\.csproj|packages\.lock\.json)$")]
    private static partial Regex BuildFile();

    [GeneratedRegex("""<ProjectReference Include="[^"]*?([\w.]+)\.csproj""")]
    private static partial Regex ProjectReference();

    private sealed record Library(string Name, IReadOnlyList<string> BuiltOn);
}
