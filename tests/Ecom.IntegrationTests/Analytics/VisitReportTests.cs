using System.Net;
using System.Text.Json;
using Ecom.Analytics.ProductReports;
using Ecom.Api.Analytics;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Hosting.Keys;
using Xunit;
using static Ecom.IntegrationTests.Analytics.ShopMessages;
using static Ecom.IntegrationTests.Analytics.VisitMessages;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>The reports on the funnel, on searches and on products.</summary>
public sealed class VisitReportTests(AnalyticsFixture analytics) : AnalyticsTest(analytics)
{
    private const string Year = "from=2026-01-01&to=2026-12-31";

    [Fact]
    public async Task The_funnel_is_split_filtered_and_compared()
    {
        const string Path = "/v1/funnel?from=2026-11-19&to=2026-11-19&by=campaign&compare=week";
        await Analytics.PublishAsync(
            Page("a", 0, "/", Newsletter("=sale")),
            Event(InteractionKind.CheckoutStarted, "a", At(1)),
            View("b", 0),
            Buy("o", null, 2) with { AnonymousId = "b" },
            Page("c", 0),
            View("c", -7 * Day));

        var report = await ReadAsync<FunnelReport>($"{Path}&limit=1");

        Assert.Equal([3, 2, 2, 2, 1], report.Steps.Select(step => step.Visits));
        Assert.Equal([1, 1, 0, 0, 0], report.Previous!.Select(step => step.Visits));
        Assert.Equal(new FunnelStep("checkout", 2, 0.666667, 0.5), report.Steps[3]);
        Assert.Equal(("", 2), (Assert.Single(report.Rows).Key, report.Total));
        Assert.Equal(["\"'=sale\",1,0,1,0,1,0,1,0,0,0"], await ReadCsvAsync($"{Path}&filter=channel:email"));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Clicks_and_orders_count_for_the_search_before_them(int seed)
    {
        await Analytics.PublishEachAsync(
            seed,
            Page("a", 0, "/", new Source { DeviceKind = "mobile" }),
            Search("a", 1, "cup", 4),
            Search("a", 20, "Mug", 2),
            View("a", 40),
            Search("a", 41, "=lid", 0),
            View("a", 42),
            Buy("o", null, 45) with { AnonymousId = "a" },
            Search("b", 0, "MUG ", null),
            Search("b", 1, "ann@example.org", null));

        // A year comes from the monthly sums, and a few days from the searches themselves.
        foreach (var path in new[] { $"/v1/searches?{Year}", "/v1/searches?from=2026-11-19" })
        {
            string[] all =
            [
                "mug,2,0,1,1,1,12.50,GBP", "\"'=lid\",1,1,0,0,0,0.00,GBP", "[email],1,,1,1,0,0.00,GBP",
                "cup,1,0,0,1,0,0.00,GBP",
            ];
            string[] mobile = [all[1], all[3], "mug,1,0,0,0,1,12.50,GBP"];
            Assert.Equal(all, await ReadCsvAsync(path));
            Assert.Equal([all[1]], await ReadCsvAsync($"{path}&only=without_results"));
            Assert.Equal([all[3]], await ReadCsvAsync($"{path}&sort=-term&cursor=1&limit=1"));
            Assert.Equal(mobile, await ReadCsvAsync($"{path}&filter=device:mobile"));
            Assert.Equal(mobile, await ReadCsvAsync($"{path}&filter=channel:direct&filter=landing_page:/"));
        }
    }

    [Fact]
    public async Task Small_samples_do_not_lead_the_product_reports()
    {
        (string Id, int Count)[] views = [("coat", 300), ("coat-s", 100), ("hat", 20), ("pin", 19), ("mug", 20)];
        await Analytics.PublishAsync(
        [
            Product("coat-s", At(0)) with { Group = "coat", Brand = "Alder" },
            .. views.SelectMany(one => Enumerable.Range(0, one.Count), (one, _) => View("b", 0, one.Id)),
            Order("imported", null, At(-9 * Day), Line("hat", 100, 10)),
            Order("o", null, At(0), Line("coat-s", 100, 100), Line("mug", 100, 10), Line("pin", 100)),
            Refund("r", "o", At(5), 4_600, Line("coat-s", 100, 40), Line("mug", 100, 5), Line("pin", 100)),
            Cancellation("imported", At(0)),
        ]);

        var rare = await ReadAsync<ProductReport<RarelyBoughtProduct>>("/v1/products/rarely-bought");
        var returned = await ReadAsync<ProductReport<OftenReturnedProduct>>("/v1/products/often-returned");

        Assert.Equal(["coat 400 1", "hat 20 0"], rare.Rows.Select(row => $"{row.GroupId} {row.Views} {row.Purchases}"));
        Assert.Equal(0.161, rare.Rows[1].MaxRate, 3);
        Assert.Equal([("coat", 0.4), ("mug", 0.5)], returned.Rows.Select(row => (row.GroupId, row.Rate)));
        Assert.Equal(0.237, returned.Rows[1].MinRate, 3);
        Assert.Empty(await ReadCsvAsync("/v1/products/rarely-bought?significant=true"));
        Assert.Empty(await ReadCsvAsync("/v1/products/often-returned?significant=true"));
        Assert.Contains(
            ",400,0,1,",
            Assert.Single(await ReadCsvAsync("/v1/products/rarely-bought?filter=brand:Alder")),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_empty_shop_has_no_rates()
    {
        Assert.All((await ReadAsync<FunnelReport>("/v1/funnel")).Steps, step => Assert.Null(step.Share));
        Assert.Null((await ReadAsync<ProductReport<object>>("/v1/products/rarely-bought")).AverageRate);
        Assert.Null((await ReadAsync<ProductReport<object>>("/v1/products/often-returned")).AverageRate);
        Assert.Empty(await ReadCsvAsync($"/v1/searches?{Year}"));
    }

    [Theory]
    [InlineData("funnel?by=brand", "landing_page")]
    [InlineData("funnel?format=xml", "csv")]
    [InlineData("searches?only=failed", "without_results")]
    [InlineData("searches?sort=day", "withoutClicks")]
    [InlineData("searches?limit=0", "10000")]
    [InlineData("products/rarely-bought?filter=device:mobile", "category")]
    public async Task Bad_input_names_the_choices(string path, string choice)
    {
        using var client = Analytics.Service.CreateClient(Scopes.View);
        using var response = await client.GetAsync($"/v1/{path}");

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(choice, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    private async Task<T> ReadAsync<T>(string path) =>
        (await Analytics.GetAsync(path, Scopes.View)).Deserialize<T>(JsonSerializerOptions.Web)!;

    private async Task<string[]> ReadCsvAsync(string path)
    {
        using var client = Analytics.Service.CreateClient(Scopes.Read);
        return (await client.GetStringAsync($"{path}&format=csv")).Split("\r\n")[1..^1];
    }
}
