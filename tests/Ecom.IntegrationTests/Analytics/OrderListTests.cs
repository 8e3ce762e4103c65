using System.Net;
using System.Text.Json;
using Ecom.Hosting.Keys;
using Xunit;
using static Ecom.IntegrationTests.Analytics.ShopMessages;

namespace Ecom.IntegrationTests.Analytics;

public sealed class OrderListTests(AnalyticsFixture analytics) : AnalyticsTest(analytics)
{
    public override async Task InitializeAsync()
    {
        await base.InitializeAsync();
        var added = Line("mug", 600) with { Added = new() { At = Now.AddDays(-1), Quantity = 1 } };
        var cloth = Line("cloth", 1_000, 2) with { ExactQuantity = 1.5m, Remainder = -500 };
        await Analytics.PublishAsync(
            Product("tea", Now, cost: 400) with { Category = "Home" },
            Product("cloth", Now, cost: 200) with { Category = "Home / Fabric" },
            Order("=A1", "ann", Now.AddDays(-3), Line("tea", 1_200, 2, list: 1_800), added) with { Tax = Pence(500) },
            Order("B2", "bo", Now.AddDays(-2), Line("card", 2_500) with { GiftCard = true }, cloth) with
            {
                Total = Pence(4_000), Country = "DE",
            },
            Order("C3", null, Now.AddDays(-40), Line("tea", 1_000)),
            Refund("r", "=A1", Now.AddDays(-1), 1_200, Line("tea", 1_200)),
            Cancellation("C3", Now));
    }

    [Theory]
    [InlineData("", 2_000)]
    [InlineData("filter=country:DE", 1_500)]
    [InlineData("filter=category:Home&filter=segment:", 1_500)]
    [InlineData("filter=group:mug", 500)]
    public async Task The_rows_behind_each_figure_add_up_to_it(string filter, long netSales)
    {
        var all = (await Analytics.GetAsync($"/v1/orders?{filter}")).GetProperty("totals");

        Assert.Equal(netSales, Get(all, "net_sales"));
        foreach (var metric in all.EnumerateObject().Select(one => one.Name))
        {
            var stats = await Analytics.GetAsync($"/v1/stats?metrics={metric}&{filter}");
            var list = await Analytics.GetAsync($"/v1/orders?metric={metric}&{filter}");
            var sum = metric is "margin_rate" or "order_value"
                ? Get(list.GetProperty("totals"), metric)
                : list.GetProperty("rows").EnumerateArray().Sum(row => Get(row.GetProperty("values"), metric));
            Assert.Equal((metric, Get(stats.GetProperty("totals"), metric)), (metric, sum));
        }
    }

    [Theory]
    [InlineData("search=b2", "total_sales", 1_500)]
    [InlineData("search=BO", "gift_cards", 2_500)]
    [InlineData("search=b2", "margin", 1_200)]
    [InlineData("search=%25", "orders", 0)]
    [InlineData("kind=edit", "gross_sales", 500)]
    [InlineData("row=category:Home", "gross_sales", 2_000)]
    [InlineData("limit=1&sort=tax", "list_reductions", 1_000)]
    public async Task The_totals_cover_the_matching_rows(string query, string metric, long expected) =>
        Assert.Equal(expected, Get((await Analytics.GetAsync($"/v1/orders?{query}")).GetProperty("totals"), metric));

    [Fact]
    public async Task A_file_keeps_ids_as_text_and_a_viewer_gets_none()
    {
        using var reader = Analytics.Service.CreateClient(Scopes.Read);
        using var viewer = Analytics.Service.CreateClient(Scopes.View);
        using var search = await viewer.GetAsync("/v1/orders?search=ann");

        Assert.Matches("'=A1\"?,r,0,0.00,0.00,10.00,-10.00,", await reader.GetStringAsync("/v1/orders?format=csv"));
        Assert.DoesNotMatch("A1|\"ann", await viewer.GetStringAsync("/v1/orders"));
        Assert.Equal(HttpStatusCode.Forbidden, search.StatusCode);
    }

    private static decimal Get(JsonElement values, string metric) =>
        values.GetProperty(metric).Deserialize<decimal?>() ?? 0;
}
