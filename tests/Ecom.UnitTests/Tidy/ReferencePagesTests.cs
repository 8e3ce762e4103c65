using System.Text.RegularExpressions;

namespace Ecom.UnitTests.Tidy;

/// <summary>
/// The reference pages match the code. A table below <c>&lt;!-- generated: a, b --&gt;</c> has the rows whose names
/// start with a or b, unless another table has a longer prefix for them.
/// </summary>
[Trait("Category", "Slow")]
public sealed partial class ReferencePagesTests
{
    private const string Update = "ECOM_UPDATE_DOCS";

    private static readonly IReadOnlyList<TelemetryName> _telemetry = TelemetryNames.Find(
        [.. SourceFile.All.Where(file => !file.Path.StartsWith("tests/", StringComparison.Ordinal))]);

    [Fact]
    public void The_settings_are_current() =>
        AssertCurrent("docs/reference/settings.md", ["Setting", "Default", "Description"], ReferenceRows.Settings());

    [Fact]
    public void The_commands_are_current() =>
        AssertCurrent("docs/reference/commands.md", ["Command", "Description"], ReferenceRows.Commands());

    [Fact]
    public void The_metrics_are_current() => AssertCurrent(
        "docs/reference/telemetry.md", ["Name", "Type", "Measures", "Attributes"], ReferenceRows.Metrics(_telemetry));

    // Spans and sources have no description in the code, so their tables are written by hand.
    [Theory]
    [InlineData(TelemetryNames.Spans)]
    [InlineData(TelemetryNames.Sources)]
    public void Every_span_and_source_is_listed(string section) => Assert.Equal(
        _telemetry.Where(one => one.Section == section).Select(one => one.Name).Distinct().Order(),
        MarkdownTable.Names(Repository.Read("docs/reference/telemetry.md"), section)
            .Select(name => Placeholder().Replace(name, "{}")).Order());

    private static void AssertCurrent(string path, string[] headings, IEnumerable<ReferenceRow> rows)
    {
        var page = Repository.Read(path);
        var prefixes = Table().Matches(page).SelectMany(GetPrefixes).OrderByDescending(one => one.Length).ToList();
        var byPrefix = rows.ToLookup(row => prefixes.Find(one => row.Name.StartsWith(one, StringComparison.Ordinal)));
        Guard.Holds(byPrefix[null].Select(row => $"{path}: add {row.Name} to the comment above a table."));
        Guard.Holds(prefixes.Where(one => !byPrefix.Contains(one)).Select(one => $"{path}: {one} does not exist."));

        var head = Render(headings) + string.Concat(headings.Select(_ => "|---")) + "|\n";
        var generated = Table().Replace(page, table => table.Groups["comment"].Value + head
            + string.Concat(GetPrefixes(table).SelectMany(one => byPrefix[one]).Select(row => Render(row.Cells))));
        if (generated != page)
        {
            Assert.True(
                Environment.GetEnvironmentVariable(Update) == "1",
                $"{path} is outdated. Run: {Update}=1 ./ecom test --unit --filter {nameof(ReferencePagesTests)}");
            File.WriteAllText(Path.Combine(Repository.Root, path), generated);
        }
    }

    private static string[] GetPrefixes(Match table) => table.Groups["prefixes"].Value.Split(", ");

    private static string Render(string[] cells) =>
        $"| {string.Join(" | ", cells.Select(cell => cell.Replace("|", "\\|", StringComparison.Ordinal)))} |\n";

    [GeneratedRegex(@"(?<comment><!-- generated: (?<prefixes>.+) -->\n)(\|.*\n)*")]
    private static partial Regex Table();

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex Placeholder();
}
