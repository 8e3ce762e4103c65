using System.Text.RegularExpressions;

namespace Ecom.UnitTests.Tidy;

/// <summary>The telemetry reference lists every source, span and metric that the code emits, and no more.</summary>
public sealed partial class TelemetryPageTests
{
    private const string PagePath = "docs/reference/telemetry.md";

    private const string Code = """
        static class Telemetry
        {
            private const string Assessments = "ecom.planted.assessments";
            static readonly ActivitySource Source = new("Ecom.Planted");
            static readonly Meter Meter = new Meter("Ecom.Planted");
            static readonly Counter<long> A = Meter.CreateCounter<long>(Assessments, "{assessment}");
            static readonly Histogram<double> D = Meter.CreateHistogram<double>("ecom.planted.duration", "s");
            static void M(string list)
            {
                Source.StartActivity($"read {list}");
                Source?.StartActivity("assess", ActivityKind.Server);
                EventSpans.Start(Source, "process planted", []);
            }
        }
        """;

    private const string Page = """
        ## Sources
        | `Ecom.Planted` | x |
        ## Spans
        | `read {list}` | x |
        | `assess` | x |
        | `process planted` | x |
        ## Metrics
        | `ecom.planted.assessments` | x |
        | `ecom.planted.duration` | x |
        """;

    [Fact]
    public void The_page_lists_every_name_and_nothing_else() =>
        Guard.Holds(Differences(
            Repository.Read(PagePath),
            [.. SourceFile.All.Where(file => !file.Path.StartsWith("tests/", StringComparison.Ordinal))]));

    [Fact]
    public void A_complete_page_passes() => Assert.Empty(Check(Code, Page));

    [Theory]
    [InlineData("| `Ecom.Planted` | x |", "## Sources", "`Ecom.Planted`")]
    [InlineData("| `read {list}` | x |", "## Spans", "`read {}`")]
    [InlineData("| `assess` | x |", "## Spans", "`assess`")]
    [InlineData("| `process planted` | x |", "## Spans", "`process planted`")]
    [InlineData("| `ecom.planted.assessments` | x |", "## Metrics", "`ecom.planted.assessments`")]
    [InlineData("| `ecom.planted.duration` | x |", "## Metrics", "`ecom.planted.duration`")]
    public void A_name_missing_from_the_page_is_caught_and_the_line_to_add_is_reported(
        string row, string section, string name)
    {
        Assert.Contains(row, Page, StringComparison.Ordinal);
        var violation = Assert.Single(Check(Code, Page.Replace(row, "", StringComparison.Ordinal)));
        Assert.Contains(section, violation, StringComparison.Ordinal);
        Assert.Contains($"| {name} |", violation, StringComparison.Ordinal);
        Assert.Contains("services/planted/Telemetry.cs:", violation, StringComparison.Ordinal);
    }

    [Fact]
    public void A_name_missing_from_the_code_is_caught() =>
        Assert.Contains(
            "ecom.planted.gone",
            Assert.Single(Check(Code, Page + "\n| `ecom.planted.gone` | x |")),
            StringComparison.Ordinal);

    private static IEnumerable<string> Check(string code, string page) =>
        Differences(page, [new SourceFile("services/planted/Telemetry.cs", code)]);

    private static IEnumerable<string> Differences(string page, IReadOnlyCollection<SourceFile> files)
    {
        var made = TelemetryNames.Find(files);
        foreach (var section in new[] { TelemetryNames.Sources, TelemetryNames.Spans, TelemetryNames.Metrics })
        {
            var listed = MarkdownTable.Names(page, section).Select(name => Hole().Replace(name, "{}")).ToHashSet();
            var here = made.Where(name => name.Section == section).ToLookup(name => name.Name);
            foreach (var name in here.Where(name => !listed.Contains(name.Key)))
            {
                yield return $"{PagePath}: add under \"## {section}\" the line\n    {Row(section, name.Key)}\n"
                    + $"    (it is made at {name.First().At})";
            }

            foreach (var name in listed.Where(name => !here.Contains(name)))
            {
                yield return $"{PagePath}: `{name}` under \"## {section}\" is made nowhere: take the line out.";
            }
        }
    }

    private static string Row(string section, string name) => section switch
    {
        TelemetryNames.Sources => $"| `{name}` | <what it gives> |",
        TelemetryNames.Spans => $"| `{name}` | <what it covers; attributes> |",
        _ => $"| `{name}` | <what it counts; attributes> |",
    };

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex Hole();
}
