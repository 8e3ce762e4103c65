using System.Text.Json.Nodes;

namespace Ecom.Cli.Import;

/// <summary>What a shop can use by what it has sent so far, what follows when, and which data is missing.</summary>
/// <remarks>Times and amounts are the services' defaults.</remarks>
internal static class ReadyUses
{
    private static readonly Data _orders = new("orders", "OrderPlaced");
    private static readonly Data _visits = new("what visitors look at, from the storefront", "ProductViewed");
    private static readonly Data _either = new("orders or visits", "OrderPlaced", "ProductViewed");
    private static readonly Data _customers = new("customers with their consents", "CustomerIdentified");
    private static readonly Data _payments = new("payments", "PaymentAttempted");

    private static readonly Use[] _uses =
    [
        new(Stage.Now, "popular products", _either),
        new(Stage.Now, "profiles of customers", _orders),
        new(Stage.Now, "audiences by the consents that were stated", _customers),
        new(Stage.Now, "fraud checks by rules", Needs: null),
        new(Stage.Soon, "products bought together", _orders, "within 5 minutes"),
        new(Stage.Soon, "forecasts", _orders, "within an hour, from days that are over"),
        new(Stage.Soon, "reorder proposals", _orders, "with the forecasts, for products whose stock is known"),
        new(Stage.Trained, "personal recommendations", _either, "blend, needs 100 interactions; then daily"),
        new(Stage.Trained, "recommendations by visit", _visits, "blend, the same run"),
        new(Stage.Trained, "segments", _orders, "segments, needs 50 customers with orders; then weekly"),
        new(Stage.Trained, "predictions of customers", _orders,
            "purchases, needs customers who came back, and more than 30 days of orders; then weekly"),
        new(Stage.Trained, "fraud checks that learn", _payments,
            "fraud-trees, needs 60 known frauds older than 30 days; then daily"),
    ];

    private enum Stage
    {
        Now,
        Soon,
        Trained,
    }

    /// <param name="summary">What <c>GET /v1/summary</c> of ingestion says.</param>
    public static IEnumerable<string> Of(JsonNode summary)
    {
        var counts = summary["acceptedByKind"];
        var hasData = _uses.ToLookup(use => use.Needs?.Kinds.Any(kind => (long?)counts?[kind] > 0) ?? true);
        var stages = hasData[true].ToLookup(use => use.Stage);
        return
        [
            $"The shop can use now: {Names(stages[Stage.Now])}.",
            .. Listed("Follows by itself:", stages[Stage.Soon], ""),
            // Training's schedule only repeats what has a champion.
            .. Listed(
                "Needs a model. Start its first run with POST /v1/runs of training; later runs follow by themselves:",
                stages[Stage.Trained], "trainer "),
            .. hasData[false].GroupBy(use => use.Needs!.Name).Select(uses => $"Missing for {Names(uses)}: {uses.Key}."),
        ];
    }

    private static string Names(IEnumerable<Use> uses) => string.Join(", ", uses.Select(use => use.Name));

    private static IEnumerable<string> Listed(string title, IEnumerable<Use> uses, string lead) =>
        uses.Any() ? uses.Select(use => $"  {use.Name}: {lead}{use.When}").Prepend(title) : [];

    /// <summary>What a shop sends, and the kinds of events of which one is enough.</summary>
    private sealed record Data(string Name, params string[] Kinds);

    private sealed record Use(Stage Stage, string Name, Data? Needs, string When = "");
}
