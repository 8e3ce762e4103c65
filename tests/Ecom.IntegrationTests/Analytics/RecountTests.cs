using System.Globalization;
using System.Text.Json.Nodes;
using Ecom.Cli.Simulator;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Ingestion;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>Each day's sales equal a recount of the events that were sent to ingestion.</summary>
public sealed class RecountTests(AnalyticsFixture analytics) : AnalyticsTest(analytics)
{
    // The simulated days include both of London's clock changes.
    private const int Days = 240;

    [Fact]
    public Task General_shop() => AssertRecountAsync(
        ShopSimulator.Generate(new() { Customers = 150, Days = Days }, Now.AddYears(-1)).Events, eventTypes: 3);

    [Fact]
    public Task Fashion_shop() => AssertRecountAsync(
        FashionShop.Generate(new() { Customers = 400, Days = Days }, new(2025, 11, 20)).Events, eventTypes: 4);

    private static string GetName(JsonNode sent) => (string)sent["event"]!;

    private async Task AssertRecountAsync(IEnumerable<ShopEvent> events, int eventTypes)
    {
        var orders = events.Where(one => one.Name.StartsWith("Order ", StringComparison.Ordinal))
            .Select(one => JsonNode.Parse(one.Json.Span)!)
            .GroupBy(sent => (string)sent["properties"]!["order_id"]!).ToList();
        foreach (var sent in orders.Where((_, index) => index % 3 == 0).SelectMany(order => order))
        {
            sent["properties"]!["currency"] = "EUR";
        }

        var recount = new SalesRecount(day => day.Month < 8 ? 0.8437m : 0.8712m);
        orders.ForEach(recount.Add);

        // These orders arrive last and backwards, after their own refunds and cancellations.
        var late = orders.Where((order, index) => index % 4 == 0 && order.All(sent => GetName(sent) != "Order Updated"))
            .Select(order => order.First()).Reverse().ToList();
        JsonNode[] all = [.. orders.SelectMany(order => order).Except(late), .. late];
        Assert.Equal(eventTypes, all.DistinctBy(GetName).Count());
        Assert.Contains(all, sent => sent["userId"]?.ToString().StartsWith('c') != true);
        Assert.Contains(all, sent => SalesRecount.GetDay(sent).Day != ((DateTimeOffset)sent["timestamp"]!).Day);

        await using var ingestion = await StartIngestionAsync();
        foreach (var batch in all.Select(sent => sent.ToJsonString()).Chunk(100))
        {
            var response = await IngestionFixture.SendAsync(ingestion, "/v1/batch", IngestionFixture.Batch(batch));
            Assert.All(batch, (_, index) => Assert.Equal("accepted", response.GetStatus(index)));
        }

        await Eventually.ReadAsync(() => FindDifferencesAsync(recount), differences => differences.Length == 0);
    }

    private async Task<string> FindDifferencesAsync(SalesRecount recount)
    {
        string[] metrics = [.. recount.Values.Keys.Select(key => key.Metric).Except([SalesRecount.Lines])];
        var stats = await Analytics.GetAsync(
            $"/v1/stats?from=2025-01-01&to=2025-12-31&interval=day&limit=365&metrics={string.Join(',', metrics)}");
        Assert.Equal(365, stats.GetProperty("rows").GetArrayLength());
        return string.Join(
            '\n',
            from row in stats.GetProperty("rows").EnumerateArray()
            from metric in metrics
            let day = DateOnly.Parse(row.GetProperty("period").GetString()!, CultureInfo.InvariantCulture)
            let expected = recount.Values.GetValueOrDefault((day, metric))
            let actual = row.GetProperty("values").GetProperty(metric).GetDecimal()
            let isExact = metric is "orders" or "cancelled_orders" or "units" or "total_sales"
            where Math.Abs(actual - expected)
                > (isExact ? 0 : recount.Values.GetValueOrDefault((day, SalesRecount.Lines)))
            select $"{metric} of {day:O} is {actual}, not {expected}");
    }

    private async Task<ServiceHost> StartIngestionAsync()
    {
        var database = await Analytics.Backends.CreateDatabaseAsync("ingestion");
        return await ServiceHost.StartAsync(
            builder => builder.AddIngestion(),
            app => app.MapIngestion(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = database.ConnectionString,
                ["ConnectionStrings:RabbitMq"] = Analytics.Broker.ToString(),
                ["Shop:TimeZone"] = "Europe/London",
                ["Shop:Rates:0:Currency"] = "EUR",
                ["Shop:Rates:0:Rate"] = "0.8437",
                ["Shop:Rates:1:Currency"] = "EUR",
                ["Shop:Rates:1:From"] = "2025-08-01",
                ["Shop:Rates:1:Rate"] = "0.8712",
            });
    }
}
