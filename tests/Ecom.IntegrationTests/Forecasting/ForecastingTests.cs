using System.Net;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

public sealed class ForecastingTests : IAsyncLifetime
{
    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync() => _running = await RunningForecasting.StartAsync();

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    [Fact]
    public async Task Orders_become_a_forecast_with_intervals_and_back_test()
    {
        await Shop.SellAsync("tea", days: 70, unitsOn: day => day.DayOfWeek == DayOfWeek.Saturday ? 20 : 5);

        // Four weeks of six days of 5 and one of 20. A forecast from only some of the orders would differ.
        var forecast = await Shop.ForecastAsync("tea", f => f.Next28Days > 199);

        Assert.Equal(new DateOnly(2026, 11, 20), forecast.Origin);
        Assert.Equal(28, forecast.Days.Count);
        var saturday = forecast.Days.First(day => day.Day.DayOfWeek == DayOfWeek.Saturday);
        Assert.InRange(saturday.Expected, 15, 25);
        Assert.All(forecast.Days, day =>
        {
            Assert.True(0 <= day.Low95 && day.Low95 <= day.Low80 && day.Low80 <= day.Expected);
            Assert.True(day.Expected <= day.High80 && day.High80 <= day.High95);
        });
        Assert.True(forecast.Backtest.Origins > 0);
        Assert.Equal("recent-rate", forecast.Backtest.Method);
        Assert.Equal("mean", Assert.Single(forecast.OtherBacktests).Method);
    }

    [Fact]
    public async Task A_redelivered_order_counts_once_and_a_cancelled_one_not_at_all()
    {
        var order = Order("o1", "tea", 7, LastDay);
        await Shop.PublishAsync(order);
        await Shop.PublishAsync(order);
        await Shop.PublishAsync(Cancellation("o2"));
        await Shop.PublishAsync(Order("o2", "tea", 100, LastDay));
        await Shop.PublishAsync(Order("o3", "tea", 1, LastDay.AddDays(-1)));

        await Shop.ConsumedAsync();
        Assert.Equal(3, await Shop.CountAsync("order_lines"));
        Assert.Equal(1, await Shop.CountAsync("cancelled_orders"));
        var forecast = await Shop.ForecastAsync("tea", f => f.Days[0].Expected < 50);
        Assert.InRange(forecast.Days.Average(day => day.Expected), 0.5, 7.5);
    }

    [Fact]
    public async Task Products_of_cancelled_orders_only_do_not_end_a_run_early()
    {
        // More of them than one batch holds, and all sorted before the product that sold.
        for (var product = 0; product < 210; product++)
        {
            await Shop.PublishAsync(Cancellation($"void-{product}"));
            await Shop.PublishAsync(Order($"void-{product}", $"a{product:000}", 1, LastDay));
        }

        await Shop.SellAsync("tea", days: 20, unitsOn: _ => 4);

        Assert.Equal(20, (await Shop.ForecastAsync("tea", f => f.HistoryDays == 20)).HistoryDays);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Low_stock_is_proposed_once(bool imported)
    {
        await Shop.SellAsync("tea", days: 30, unitsOn: _ => 10);
        await Shop.ForecastAsync("tea", f => f.HistoryDays == 30);
        await Shop.PublishAsync(Shop.Product("tea", stock: 3) with { Backfill = imported });

        var proposal = Assert.Single(await Shop.ReadProposalsAsync(list => list.Count > 0));
        Assert.Equal("tea", proposal.ProductId);
        Assert.InRange(proposal.ReorderPoint, 80, 120);
        Assert.Equal(proposal.OrderUpTo - 70, proposal.Quantity, 1.0);

        var ops = Shop.Service.CreateClient("ops");
        var accepted = await ops.PostAsync($"/v1/reorder-proposals/{proposal.ProposalId}/accept", null);
        Assert.Equal(HttpStatusCode.OK, accepted.StatusCode);
        var dismissed = await ops.PostAsync($"/v1/reorder-proposals/{proposal.ProposalId}/dismiss", null);
        Assert.Equal(HttpStatusCode.Conflict, dismissed.StatusCode);
        await Shop.ReviseAsync();
        Assert.Single(await Shop.ReadProposalsAsync(_ => true));
    }

    [Fact]
    public async Task Two_replicas_forecast_each_product_once_a_run()
    {
        await using var second = await Shop.StartReplicaAsync();
        await Shop.SellAsync("tea", days: 20, unitsOn: _ => 4);
        await Shop.ForecastAsync("tea", f => f.HistoryDays == 20);

        var client = second.CreateClient("read");
        var forecast = await client.GetFromJsonAsync<Forecast>("/v1/products/tea/forecast");
        Assert.Equal(20, forecast!.HistoryDays);
        var runs = await Shop.Service.CreateClient("ops").GetFromJsonAsync<List<Run>>("/v1/forecast-runs");
        Assert.All(runs!, run => Assert.InRange(run.Products, 0, 1));
    }

    [Fact]
    public async Task An_unknown_product_is_explained()
    {
        var response = await Shop.Service.CreateClient("read").GetAsync("/v1/products/nothing/forecast");

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.Equal("application/problem+json", response.Content.Headers.ContentType?.MediaType);
    }
}
