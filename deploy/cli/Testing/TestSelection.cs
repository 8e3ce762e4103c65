using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Testing;

/// <summary>A group of tests, named by their trait <c>Category</c>.</summary>
internal enum TestTier
{
    /// <summary>The everyday and the slow tests together.</summary>
    All,

    /// <summary>Unit tests without the trait also belong here.</summary>
    Everyday,

    /// <summary>Integration tests without the trait also belong here.</summary>
    Slow,

    /// <summary>Tests of containers, clusters and whole installations.</summary>
    System,
}

/// <summary>Selects the tests of a run.</summary>
/// <param name="Filter">A <c>dotnet test</c> filter; null for all.</param>
/// <param name="Classes">Full names of the only classes to run; null for all.</param>
internal sealed record TestSelection(string? Filter, IReadOnlyList<string>? Classes)
{
    public const string UnitTests = "Ecom.UnitTests";
    public const string IntegrationTests = "Ecom.IntegrationTests";

    // The longest tests have this trait. They run only in a full run or when they were edited.
    private const string NotLong = "Length!=Long";

    // These tests read the repository itself, so any change can affect them.
    private static readonly string[] _always = ["Ecom.UnitTests.Architecture.", "Ecom.UnitTests.Tidy."];

    /// <summary>The test classes whose own file has changed.</summary>
    public IReadOnlyList<string> Edited { get; init; } = [];

    public TestTier Tier { get; init; }

    /// <summary>Selects the tests affected by the changes since a commit.</summary>
    /// <param name="filter">Narrows the choice further.</param>
    /// <param name="commit">Defaults to the merge base with the upstream branch, or else HEAD.</param>
    /// <param name="cancellation">Ends the wait for Git.</param>
    public static async Task<TestSelection> FromChangesAsync(
        string? filter, string? commit, CancellationToken cancellation)
    {
        commit ??= await ExternalCommand.TryRunAsync(
            "git", ["-C", Repository.Root, "merge-base", "HEAD", "@{upstream}"], cancellation) is { ExitCode: 0 } pushed
            ? pushed.Output.Trim()
            : "HEAD";
        var changed = await GitAsync(["diff", "--name-only", "--no-renames", commit, "--"], cancellation);
        var added = await GitAsync(["ls-files", "--others", "--exclude-standard"], cancellation);
        var known = await GitAsync(["ls-files", "*.cs", "*.csproj"], cancellation);
        var sources = known.Concat(added.Where(path => Path.GetExtension(path) is ".cs" or ".csproj"))
            .Where(path => File.Exists(Path.Combine(Repository.Root, path)))
            .ToDictionary(path => path, path => File.ReadAllText(Path.Combine(Repository.Root, path)));
        var tests = new AffectedTests(sources);
        return new TestSelection(filter, tests.Find([.. changed, .. added]))
        {
            Edited = tests.FindDeclared([.. changed, .. added]),
        };
    }

    /// <summary>Returns whether any test of a project is selected.</summary>
    public bool Has(string project) => Classes is null || GetNames(project).Any();

    /// <summary>The filter for a run of one test project.</summary>
    public string GetFilter(string project)
    {
        var wanted = GetTierFilter(project) + (Filter is null ? "" : $"&({Filter})");
        if (Classes is null)
        {
            return wanted;
        }

        var classes = string.Join('|', GetNames(project).Select(name => $"FullyQualifiedName~{name}"));
        var length = string.Join('|', Edited.Select(name => $"FullyQualifiedName~{name}.").Prepend(NotLong));
        return $"({classes})&({length})&{wanted}";
    }

    private string GetTierFilter(string project) => (Tier, project) switch
    {
        (TestTier.All, _) => "(Category!=System)",
        (TestTier.Everyday, UnitTests) => "(Category!=Slow)&(Category!=System)",
        (TestTier.Slow, IntegrationTests) => "(Category!=Everyday)&(Category!=System)",
        _ => $"(Category={Tier})",
    };

    private IEnumerable<string> GetNames(string project) =>
        _always.Concat(Classes!.Select(name => name + "."))
            .Where(name => name.StartsWith(project + ".", StringComparison.Ordinal));

    private static async Task<string[]> GitAsync(string[] arguments, CancellationToken cancellation) =>
        (await ExternalCommand.RunAsync("git", ["-C", Repository.Root, .. arguments], cancellation))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
