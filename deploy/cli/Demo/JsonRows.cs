using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>Reads lists from service responses.</summary>
internal static class JsonRows
{
    /// <summary>Returns the items of an array, or of the first array in a page object.</summary>
    public static IReadOnlyList<JsonNode> Rows(this JsonNode? response) => response switch
    {
        JsonArray list => [.. list.OfType<JsonNode>()],
        JsonObject page => page.Select(property => property.Value).OfType<JsonArray>().FirstOrDefault().Rows(),
        _ => [],
    };
}
