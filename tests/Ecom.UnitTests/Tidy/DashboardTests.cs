using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Ecom.UnitTests.Tidy;

/// <summary>Checks the Grafana dashboard against the telemetry reference, which is checked against the code.</summary>
public sealed partial class DashboardTests
{
    [Fact]
    public void The_dashboard_queries_only_metrics_and_labels_that_exist()
    {
        var known = MetricRow().Matches(Repository.Read("docs/reference/telemetry.md")).SelectMany(GetPrometheusNames);
        var used = JsonNode.Parse(Repository.Read("deploy/grafana/dashboard.json"))!["panels"]!.AsArray()
            .SelectMany(panel => OwnName().Matches($"{panel!["targets"]}"), (_, name) => name.Value)
            .ToArray();

        Assert.NotEmpty(used);
        Assert.Empty(used.Except(known));
    }

    private static IEnumerable<string> GetPrometheusNames(Match row)
    {
        var suffix = row.Groups["type"].Value switch
        {
            "counter" => "_total",
            "histogram" => "_seconds_bucket",
            _ => row.Value.Contains("in seconds", StringComparison.Ordinal) ? "_seconds" : "",
        };

        // The first name is that of the metric, and the others are its labels.
        return OwnName().Matches(row.Value.Replace('.', '_'))
            .Select((name, index) => index == 0 ? name.Value + suffix : name.Value);
    }

    [GeneratedRegex(@"^\| `ecom\.\S+` \| (?<type>[^|]+) \|.*", RegexOptions.Multiline)]
    private static partial Regex MetricRow();

    [GeneratedRegex(@"\becom_\w+")]
    private static partial Regex OwnName();
}
