using System.Text.Json.Nodes;
using Ecom.Hosting.Keys;
using Ecom.Testing;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>A new supplier with three products that are nearly sold out. The last one is the most expensive.</summary>
internal sealed record StockedProducts(string Supplier)
{
    public const string Service = "forecasting";

    private const int DaysSold = 5;

    public static DateOnly Today => DateOnly.FromDateTime(DateTime.UtcNow);

    public string[] Ids => [$"{Supplier}-cup", $"{Supplier}-jug", $"{Supplier}/pot%2F1 ?#"];

    public string[] Names => [$"Cup {Supplier}", $"Jug {Supplier}", $"<b>Pot</b> {Supplier}"];

    public static async Task<StockedProducts> CreateAsync(TestShop shop)
    {
        var products = new StockedProducts(DemoShop.NewId("kiln"));
        var (importer, planner) = (shop.WithKey("importer"), shop.As(Roles.Planner));
        foreach (var (index, name) in products.Names.Index())
        {
            await importer.PutAsync(
                "ingestion", products.GetPath(index), new { name, price = 2 + index, cost = 1, stock = 1 });
        }

        var lines = products.Ids.Select((id, index) => new { product_id = id, quantity = 2, price = 2 + index });
        var batch = Enumerable.Range(1, DaysSold).Select(back => new
        {
            type = "track",
            @event = "Order Completed",
            anonymousId = DemoShop.NewId("guest"),
            timestamp = DateTime.UtcNow.AddDays(-back),
            properties = new { order_id = DemoShop.NewId("order"), products = lines },
        });
        await importer.PostAsync("ingestion", "/v1/batch", new { batch });
        await products.WaitForSalesAsync(planner, 2 * DaysSold);

        var terms = string.Concat(products.Ids.Select(id => $"\n{id},{products.Supplier}"));
        await planner.PutAsync(Service, "/v1/supply", Sheet($"productId,supplier{terms}"));
        await Eventually.BeTrueAsync(async () => (await products.ListProposalsAsync(planner)).Length == 3);
        return products;
    }

    public static StringContent Sheet(string csv) => new(csv, null, "text/csv");

    public string GetPath(int index) => $"/v1/products/{Uri.EscapeDataString(Ids[index])}";

    public Task WaitForSalesAsync(ShopApi api, int units) => Eventually.BeTrueAsync(async () =>
    {
        using var response = await api.SendAsync(HttpMethod.Get, Service, $"{GetPath(2)}/stock");
        var days = JsonNode.Parse(await response.Content.ReadAsStringAsync())!["days"]?.AsArray();
        return days?.Sum(day => (int)day!["sold"]!) == units;
    });

    /// <summary>Returns the ids of the open proposals, for the cheapest product first.</summary>
    public async Task<string[]> ListProposalsAsync(ShopApi api) =>
    [
        .. (await api.GetAsync(Service, $"/v1/reorder-proposals?state=open&sort=revenueAtRisk&supplier={Supplier}"))
            .AsArray().Select(proposal => (string)proposal!["proposalId"]!),
    ];
}
