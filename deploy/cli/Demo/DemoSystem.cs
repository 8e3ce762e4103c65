using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>Sends a few events with typical mistakes, for an operator to correct.</summary>
internal static class DemoSystem
{
    private const string Prefix = "demo-mistake-";

    public static async Task AddAsync(SystemClient client, CancellationToken cancellation)
    {
        var rejected = await client.GetAsync<JsonNode>("ingestion", "/v1/rejected?reason=query_missing", cancellation);
        var products = await client.GetAsync<JsonArray>("ingestion", "/v1/products?limit=2", cancellation);
        if (rejected["items"]!.AsArray().Any(item => (string?)item!["messageId"] == $"{Prefix}1"))
        {
            return;
        }

        (string Event, object Properties)[] mistakes =
        [
            ("Products Searched", new { Keywords = "birthday gift" }),
            .. products.Select(product => ("Product Viewed", (object)new { Product = $"{product!["productId"]}" })),
        ];
        var batch = mistakes.Select((mistake, index) => new
        {
            Type = "track",
            mistake.Event,
            MessageId = $"{Prefix}{index + 1}",
            AnonymousId = "demo-browser",
            mistake.Properties,
        });
        await client.PostAsync("ingestion", "/v1/batch", new { batch }, cancellation);
    }
}
