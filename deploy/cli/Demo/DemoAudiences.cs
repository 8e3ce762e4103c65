using System.Globalization;
using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>Creates typical audiences, one of them with a control group.</summary>
internal static class DemoAudiences
{
    private const string Browsed =
        """count_events("Product Viewed", "14d", not has_event("Order Completed", "group", "90d")) >= 1""";

    private static readonly (string Name, string Condition, double ControlShare)[] _audiences =
    [
        ("Best customers", "orders >= 3 and spent >= 25000", 0),
        ("Welcome series", "days_since_first_order <= 30", 0),
        ("Abandoned carts", "cart_items >= 1 and minutes_since_cart >= 60", 0),
        ("Browsed only", $"{Browsed} and not in_audience(\"Abandoned carts\")", 0),
        ("Time to reorder", "days_until_replenishment <= 0", 0),
        ("Birthday soon", "days_until_birthday <= 14", 0),
        ("We miss you", "days_since_order >= 45", 0.2),
        (DemoCampaigns.Audience, "orders >= 0", 0),
    ];

    public static async Task AddAsync(SystemClient client, CancellationToken cancellation)
    {
        var saved = await client.GetAsync("profiling", "/v1/audiences?limit=1000", cancellation);
        var names = saved!["items"]!.AsArray().Select(audience => (string?)audience!["name"]);
        foreach (var (name, condition, controlShare) in _audiences.ExceptBy(names, audience => audience.Name))
        {
            await client.PostAsync(
                "profiling",
                "/v1/audiences",
                new { name, purpose = "marketing", condition, controlShare },
                cancellation);
        }
    }

    /// <summary>Gives simulated customers birthdays all over the year, unless the shop has made a choice.</summary>
    public static async Task AddBirthdaysAsync(SystemClient client, CancellationToken cancellation)
    {
        var shop = await client.GetAsync<JsonObject>("ingestion", "/v1/shop", cancellation);
        if (!shop.TryAdd("storeBirthdays", true))
        {
            return;
        }

        await client.PutAsync("ingestion", "/v1/shop", shop, cancellation);
        var customers = await client.GetAsync<JsonArray>("profiling", "/v1/customers?limit=200&minAge=0", cancellation);
        var events = customers.Select((customer, index) => new
        {
            Type = "identify",
            UserId = $"{customer!["customerId"]}",
            Traits = new
            {
                Birthday = DateOnly.FromDayNumber(11 * index).ToString("--MM-dd", CultureInfo.InvariantCulture),
            },
        });
        foreach (var batch in events.Chunk(100))
        {
            await client.PostAsync("ingestion", "/v1/batch", new { batch }, cancellation);
        }
    }
}
