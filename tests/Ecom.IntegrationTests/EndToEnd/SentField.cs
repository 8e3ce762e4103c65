using System.Text.Json.Nodes;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>A field that a shop sends, and its location in each store.</summary>
/// <param name="Name">The name that senders use.</param>
/// <param name="Log">In ingestion's log.</param>
/// <param name="History">In the feature store's events, or profiling's customers.</param>
/// <param name="Training">In the training data.</param>
/// <param name="Export">In the export of its customer.</param>
/// <param name="Stays">The reason why it survives the erasure of the customer, or null if it is erased.</param>
internal sealed record SentField(
    string Name, Place Log, Place History, Place Training, Place Export, string? Stays = null);

/// <summary>The value expected in all rows of one kind in a store, or the reason why the store omits it.</summary>
/// <param name="Path">The kind of row, followed by the path to the value: "OrderPlaced.lines.0.coupon".</param>
/// <param name="Value">The value as text.</param>
/// <param name="WhyNot">The reason; null if the value is there.</param>
internal sealed record Place(string Path, string Value, string? WhyNot = null)
{
    public static Place Nowhere(string why) => new("", "", why);

    /// <summary>Returns the value at the path in each row of the kind.</summary>
    public string?[] ValuesIn(ILookup<string, JsonNode> rows)
    {
        var steps = Path.Split('.');
        return [.. rows[steps[0]].Select(row => steps[1..].Aggregate((JsonNode?)row, Step)?.ToString())];
    }

    private static JsonNode? Step(JsonNode? from, string step) =>
        from is JsonArray items ? items.ElementAtOrDefault(int.Parse(step, null)) : from?[step];
}
