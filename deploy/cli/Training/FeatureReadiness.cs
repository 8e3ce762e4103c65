using System.Text.Json.Nodes;

namespace Ecom.Cli.Training;

/// <summary>
/// Lists the features that a shop can use with its data so far, those that follow later, and the missing data.
/// </summary>
/// <remarks>Times and amounts are the services' defaults.</remarks>
internal static class FeatureReadiness
{
    private const string Forecasts = "forecasts";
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
        new(Stage.Soon, Forecasts, _orders, "within an hour, from days that are over"),
        new(Stage.Soon, "reorder proposals", _orders, "with the forecasts, for products whose stock is known"),
        new(Stage.Trained, "personal recommendations", _either, "needs 100 interactions; then daily", "blend"),
        new(Stage.Trained, "recommendations by visit", _visits, "the same run", "blend"),
        new(Stage.Trained, "segments", _orders, "needs 50 customers with orders; then weekly", "segments"),
        new(Stage.Trained, "predictions of customers", _orders,
            "needs customers who came back, and more than 30 days of orders; then weekly", "purchases"),
        new(Stage.Trained, "fraud checks that learn", _payments,
            "needs 60 known frauds older than 30 days; then daily", "fraud-trees"),
    ];

    private enum Stage
    {
        Now,
        Soon,
        Trained,
    }

    /// <summary>Returns the trainers for which the shop has data, with their models.</summary>
    /// <param name="summary">The response of ingestion's <c>GET /v1/summary</c>.</param>
    public static IReadOnlyList<(string Trainer, string Model)> GetTrainers(JsonNode summary) =>
    [
        .. _uses.Where(use => HasData(use, summary)).Select(use => use.Trainer).OfType<string>().Distinct()
            .Select(trainer => (trainer, trainer switch
            {
                "blend" => "recommendation",
                "fraud-trees" => "fraud",
                _ => trainer,
            })),
    ];

    /// <param name="summary">The response of ingestion's <c>GET /v1/summary</c>.</param>
    /// <param name="trained">The result of the first training, by model; null if it did not run.</param>
    public static IEnumerable<string> Describe(JsonNode summary, IReadOnlyDictionary<string, string?>? trained = null)
    {
        var hasData = _uses.ToLookup(use => HasData(use, summary));
        var stages = hasData[true].ToLookup(use => use.Stage switch
        {
            Stage.Trained when trained is not null && trained[use.Trainer!] is null => Stage.Now,
            Stage.Soon when trained is not null && use.Name == Forecasts => Stage.Now,
            var stage => stage,
        });
        return
        [
            $"The shop can use now: {Names(stages[Stage.Now])}.",
            .. Listed("Follows by itself:", stages[Stage.Soon], use => use.When),
            // Scheduled training only retrains models that have a champion.
            .. trained is null
                ? Listed(
                    "Needs a model. If there is none yet, start a run with POST /v1/runs of training; later runs "
                        + "follow by themselves:",
                    stages[Stage.Trained],
                    use => $"trainer {use.Trainer}, {use.When}")
                : Listed(
                    "Has no model yet. The next import tries again, and so does POST /v1/runs of training:",
                    stages[Stage.Trained],
                    use => $"trainer {use.Trainer}: {trained[use.Trainer!]}"),
            .. hasData[false].GroupBy(use => use.Needs!.Name).Select(uses => $"Missing for {Names(uses)}: {uses.Key}."),
        ];
    }

    private static bool HasData(Use use, JsonNode summary) =>
        use.Needs?.Kinds.Any(kind => (long?)summary["acceptedByKind"]?[kind] > 0) ?? true;

    private static string Names(IEnumerable<Use> uses) => string.Join(", ", uses.Select(use => use.Name));

    private static IEnumerable<string> Listed(string title, IEnumerable<Use> uses, Func<Use, string> format) =>
        uses.Any() ? uses.Select(use => $"  {use.Name}: {format(use)}").Prepend(title) : [];

    /// <summary>A type of data, and the event kinds of which any one provides it.</summary>
    private sealed record Data(string Name, params string[] Kinds);

    private sealed record Use(Stage Stage, string Name, Data? Needs, string When = "", string? Trainer = null);
}
