using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>Adds a fraud rule in shadow mode, counters, and two lists with entries.</summary>
internal static class DemoRules
{
    private const string Rule = "large_order_from_new_customer";

    // These domains and addresses are reserved for examples, so they match no payment of a real shop.
    private static readonly DemoList[] _lists =
    [
        new("disposable_mail", "email_domain", "Review", "Providers of throwaway e-mail addresses.",
            "Inboxes without registration", ["tempbox.example", "tenminutes.example", "burner.example"]),
        new("card_testers", "ip", "Block", "Internet addresses from which stolen cards were tried.",
            "Many small payments in one night", ["2001:db8:bad::17", "2001:db8:bad::42"]),
    ];

    public static async Task AddAsync(SystemClient client, CancellationToken cancellation)
    {
        if (await client.GetAsync("fraud", $"/v1/rules/{Rule}/versions", cancellation) is null)
        {
            var shop = await client.GetAsync("ingestion", "/v1/shop", cancellation);
            var draft = new
            {
                Code = Rule,
                When = $"new_buyer and amount > 150 {shop!["baseCurrency"]}",
                Action = "Review",
                Weight = 0.4,
                Text = "A new customer places a large order.",
                Note = "Check how many genuine orders this would hold before you approve it.",
            };
            await client.PostAsync("fraud", "/v1/rules", draft, cancellation);
            await client.PostAsync("fraud", $"/v1/rules/{Rule}/versions/1/shadow", null, cancellation);
        }

        await DemoCounters.AddAsync(client, cancellation);
        var existing = await client.GetAsync<JsonArray>("fraud", "/v1/lists", cancellation);
        foreach (var list in _lists.ExceptBy(existing.Select(one => (string?)one!["name"]), one => one.Name))
        {
            await client.PostAsync(
                "fraud", "/v1/lists", new { list.Name, list.Entity, list.Action, list.Description }, cancellation);
            foreach (var value in list.Values)
            {
                await client.PostAsync(
                    "fraud", $"/v1/lists/{list.Name}/entries", new { value, list.Reason }, cancellation);
            }
        }
    }

    private sealed record DemoList(
        string Name, string Entity, string Action, string Description, string Reason, string[] Values);
}
