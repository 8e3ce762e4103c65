using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Ingestion.Envelopes;

namespace Ecom.UnitTests.Ingestion;

/// <summary>Inspects an accepted event as the JSON that subscribers receive.</summary>
internal static class MessageJson
{
    public const string Attribution = "source.campaign.name source.campaign.source source.campaign.medium "
        + "source.campaign.term source.campaign.content source.referrerHost";

    /// <summary>The values at space-separated paths, joined by "|"; a missing value is empty.</summary>
    public static string ValuesAt(this ReadEvent read, string paths)
    {
        Assert.Null(read.Rejection);
        var message = JsonSerializer.SerializeToNode(read.Message, JsonSerializerOptions.Web);
        return string.Join('|', paths.Split(' ').Select(
            path => path.Split('.').Aggregate<string, JsonNode?>(message, (node, name) => node?[name])?.ToString()));
    }
}
