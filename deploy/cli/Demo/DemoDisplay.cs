using System.Globalization;
using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>Sums up the demo on one screen.</summary>
internal static class DemoDisplay
{
    public const int Width = 100;

    private const int TitleWidth = 17;

    /// <summary>Returns the lines. Only the links can be wider than <see cref="Width"/>.</summary>
    public static IEnumerable<string> GetLines(DemoSummary summary, string signInLink) =>
    [
        "",
        Invariant($"The demo is ready after {summary.Seconds:N0} s, and keeps running."),
        "",
        .. Section("Shop", [.. DescribeShop(summary)]),
        .. Section("Models", [.. DescribeModels(summary)]),
        .. Section("Recommendations", Describe(
            summary.Recommendations?["items"].Rows(),
            item => $"For {summary.Customer}: {item["name"]} ({item["reason"]?["text"]})")),
        .. Section("Customers", string.Join(", ", (summary.Segments?["segments"].Rows() ?? [])
            .Take(3)
            .Select(segment => $"{segment["customers"]} in “{segment["name"]}”")
            .DefaultIfEmpty("There are no segments yet."))),
        .. Section("Stock", Describe(
            summary.ReorderProposals,
            proposal => $"Order {proposal["quantity"]} × {proposal["name"]} ({proposal["stock"]} in stock)")),
        .. Section("Fraud", Describe(
            summary.FraudAlerts,
            alert => $"{alert["decision"]}: {alert["raised"]?["reasons"].Rows().ElementAtOrDefault(0)?["text"]}")),
        "",
        "Open the console with this link. It works once, and ./ecom people link prints another.",
        $"  {signInLink}",
        .. summary.SampleShop is { } shop ? new[] { "Then place an order in the sample shop.", $"  {shop}" } : [],
        "",
        summary.KeyFile is null
            ? "To get an API key, run ./ecom keys create my-shop --scope ingest recommend"
            : Fit($"The API keys are in {summary.KeyFile}."),
        $"Next: ./ecom status, ./ecom simulate --live 600{(summary.KeyFile is null ? "" : ", ./ecom down")}",
    ];

    private static IEnumerable<string> DescribeShop(DemoSummary summary)
    {
        yield return Invariant(
            $"{summary.History.Products:N0} products and {summary.History.Tally.Events:N0} events were loaded.");
        if (summary.IsImported)
        {
            yield return "The demo added invented data to your file: costs, stock, suppliers,";
            yield return "competitors' prices, visits, fraud cases and the last two days of orders.";
        }
    }

    private static IEnumerable<string> DescribeModels(DemoSummary summary)
    {
        yield return "Serving: " + string.Join(
            ", ", summary.Champions.Select(version => $"{version["model"]}").DefaultIfEmpty("none"));
        if (summary.Challengers.Count > 0)
        {
            yield return "Trained, but not good enough to serve: "
                + string.Join(", ", summary.Challengers.Select(version => version["model"]));
        }

        if (summary.NoFraudModel is { } reason)
        {
            yield return $"No fraud model, so the rules decide alone: {reason}";
        }
    }

    private static string[] Describe(IEnumerable<JsonNode>? rows, Func<JsonNode, string> describe) =>
        [.. (rows ?? []).Select(describe).Distinct().Take(2).DefaultIfEmpty("There is nothing to show yet.")];

    private static IEnumerable<string> Section(string title, params string[] lines) =>
        lines.Select((line, index) => Fit((index == 0 ? title : "").PadRight(TitleWidth) + line));

    private static string Fit(string line) =>
        line.Length > Width ? line[..line.LastIndexOf(' ', Width - 2)] + " …" : line;

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
