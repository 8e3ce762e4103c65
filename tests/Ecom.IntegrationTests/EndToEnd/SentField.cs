using System.Text.Json.Nodes;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>Something that a shop says, and where each station has it.</summary>
/// <param name="Name">What a sender calls it.</param>
/// <param name="Log">In ingestion's log.</param>
/// <param name="History">In feature store's events, or profiling's customers.</param>
/// <param name="Training">In what a trainer is given.</param>
/// <param name="Export">In the export of its customer.</param>
/// <param name="Stays">Why it outlasts the erasure of the customer; null if it goes.</param>
internal sealed record SentField(
    string Name, Place Log, Place History, Place Training, Place Export, string? Stays = null);

/// <summary>A value that all rows of one kind have at a station, or why the station lacks it.</summary>
/// <param name="Path">The kind of rows, then the way to the value: "OrderPlaced.lines.0.coupon".</param>
/// <param name="Value">As text.</param>
/// <param name="WhyNot">The reason; null if the value is there.</param>
internal sealed record Place(string Path, string Value, string? WhyNot = null)
{
    public static Place Nowhere(string why) => new("", "", why);

    /// <summary>What each row of the kind has there.</summary>
    public string?[] ValuesIn(ILookup<string, JsonNode> rows)
    {
        var steps = Path.Split('.');
        return [.. rows[steps[0]].Select(row => steps[1..].Aggregate((JsonNode?)row, Step)?.ToString())];
    }

    private static JsonNode? Step(JsonNode? from, string step) =>
        from is JsonArray items ? items.ElementAtOrDefault(int.Parse(step, null)) : from?[step];
}
