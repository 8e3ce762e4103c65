using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>Defines the fields of the demo's payments, and counters for fraud rules.</summary>
internal static class DemoCounters
{
    private static readonly DemoField[] _fields =
    [
        new("channel", "text", "Where the order was placed."),
        new("coupon", "text", "The discount code of the order."),
    ];

    private static readonly DemoCounter[] _counters =
    [
        new("cards_per_mailbox_3h", "distinct", "card", "mailbox", "3h"),
        new("accounts_per_coupon_7d", "distinct", "customer", "coupon", "7d"),
        new("declines_per_channel_1h", "declines", null, "channel", "1h"),
    ];

    public static async Task AddAsync(SystemClient client, CancellationToken cancellation)
    {
        var fields = (await client.GetAsync<JsonObject>("fraud", "/v1/fields", cancellation))["fields"]!.AsArray();
        foreach (var field in _fields.ExceptBy(fields.Select(one => (string?)one!["name"]), one => one.Name))
        {
            await client.PostAsync("fraud", "/v1/fields", field, cancellation);
        }

        var counters = await client.GetAsync<JsonArray>("fraud", "/v1/counters", cancellation);
        await Task.WhenAll(_counters.ExceptBy(counters.Select(one => (string?)one!["name"]), one => one.Name)
            .Select(counter => client.PostAsync("fraud", "/v1/counters", counter, cancellation)));
    }

    private sealed record DemoField(string Name, string Type, string Description);

    private sealed record DemoCounter(string Name, string Aggregate, string? Of, string Per, string Window);
}
