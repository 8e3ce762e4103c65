using Ecom.Hosting.Keys;
using Ecom.Testing;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>
/// A new campaign in the demo shop. It brought five visits and orders of 90 and 10 three days ago, and one order of 80
/// a week before that. Its name and one search term look like a formula with markup.
/// </summary>
internal sealed record TestCampaign(string Id)
{
    public const string FailedTerm = "=sum(a1)<b>vase</b>";

    private static readonly string[] _steps = ["Product Viewed", "Product Added", "Checkout Started"];

    private readonly DateTime _noon = DateTime.UtcNow.Date.AddHours(12);

    public string Name => $"=1+1 & <b>sale:{Id}</b>";

    public string Filter => $"filter=campaign:{Uri.EscapeDataString(Name)}";

    public string Lamp => $"gid://{Id}/lamp";

    private string Mug => $"{Id}-mug";

    public static async Task<TestCampaign> CreateAsync(DemoShop shop)
    {
        // A long run of digits would be masked as a phone number.
        var campaign = new TestCampaign(new string(Random.Shared.GetItems<char>("ghijklmn", 10)));
        var importer = shop.WithKey("importer");
        foreach (var (id, name, price) in new[] { (campaign.Lamp, "Arc lamp", 40), (campaign.Mug, "Tin cup", 10) })
        {
            await importer.PutAsync(
                "ingestion", $"/v1/products/{Uri.EscapeDataString(id)}", new { name, price, brand = campaign.Id });
        }

        await new TestCustomers(shop).SendAsync(campaign.CreateEvents());
        await WaitAsync($"stats?metrics=net_sales&filter=brand:{campaign.Id}", "net_sales", 18_000);
        await WaitAsync("stats?metrics=checkout_visits", "checkout_visits", 4);
        await WaitAsync("stats?metrics=product_visits", "product_visits", 5);
        await WaitAsync("searches?limit=1", "searches", 2);
        return campaign;

        Task WaitAsync(string report, string total, int expected) => Eventually.ReadAsync(
            () => shop.As(Roles.Viewer).GetAsync("analytics", $"/v1/{report}&{campaign.Filter}"),
            found => (decimal?)found["totals"]![total] == expected);
    }

    private object[] CreateEvents()
    {
        var lamps = new { product_id = Lamp, price = 40, cost = 25, quantity = 2 };
        var mug = new { product_id = Mug, price = 10, cost = 4, quantity = 1 };
        var steps = Array.ConvertAll(_steps, name => (name, (object)new { product_id = Lamp }));
        return
        [
            .. Visit(10, "email", "desktop", [.. steps, Order(lamps)]),
            .. Visit(3, "email", "desktop", [.. steps, Order(lamps, mug)]),
            .. Visit(3, "cpc", "mobile", [.. steps, Order(mug)]),
            .. Visit(3, "cpc", "mobile", steps),
            .. Visit(3, "cpc", "mobile", steps[..1]),
            .. Visit(3, "cpc", "mobile", [Search(FailedTerm, 0), Search("lampshade", 3)]),
        ];

        static (string, object) Order(params object[] products) =>
            ("Order Completed", new { order_id = DemoShop.NewId("order"), products });

        static (string, object) Search(string query, int results) => ("Products Searched", new { query, results });
    }

    private IEnumerable<object> Visit(int daysAgo, string medium, string device, (string Name, object Data)[] events)
    {
        var anonymousId = DemoShop.NewId("visitor");
        return events.Select((one, minute) => new
        {
            type = "track",
            @event = one.Name,
            anonymousId,
            timestamp = _noon.AddDays(-daysAgo).AddMinutes(minute),
            properties = one.Data,
            context = new
            {
                campaign = minute == 0 ? new { Name, medium, source = "google" } : null,
                device = new { category = device },
            },
        });
    }
}
