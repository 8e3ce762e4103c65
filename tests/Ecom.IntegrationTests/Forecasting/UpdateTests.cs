using Ecom.Api.Forecasting;
using Ecom.Client;
using Ecom.Forecasting.Demand;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Sales update forecasts between runs. Tea sold one order of four units on each of 56 days.</summary>
public sealed class UpdateTests : IAsyncLifetime
{

    private RunningForecasting _shop = null!;
    private long _runs;

    public async Task InitializeAsync()
    {
        _shop = await StartAsync(("Forecasting:RefreshInterval", "30.00:00:00"));
        await _shop.SellAsync("tea", days: 56, unitsOn: _ => 4);
        await _shop.ForecastAllAsync();
        _runs = await _shop.CountAsync("forecast_runs");
    }

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task A_late_order_and_its_cancellation_move_forecast_and_proposal_without_learning()
    {
        await _shop.StockAsync("tea", 3);
        var learnt = await LearntAsync();

        await _shop.PublishAsync(Order("late", "tea", 28, LastDay.AddDays(-1)));
        await _shop.PublishAsync(Order("later", "tea", 28, LastDay.AddDays(-8)));

        // The mean of eight weeks is 5 a day, and that of the last two is 8.
        var raised = await ExpectAsync("tea", null);
        Assert.InRange(raised.Next28Days, 28 * 5, 28 * 8);
        await _shop.ReadProposalsAsync(list => Math.Abs(list.Single().OrderUpTo - raised.OrderUpTo) < 0.01);
        await AssertUndisturbedAsync();

        await _shop.PublishAsync(Cancellation("late"));
        await _shop.PublishAsync(Cancellation("later"));
        await ExpectAsync("tea", 112);
        Assert.Same(learnt, await LearntAsync());
    }

    [Fact]
    public async Task A_rush_today_affects_updates_and_runs_but_not_the_evaluated_forecast()
    {
        // 4 units are expected and 8 more may be noise. The other 57 count as one day among 57.
        for (var order = 0; order < 23; order++)
        {
            await _shop.PublishAsync(Order($"today-{order}", "tea", 3, _shop.Clock.Now));
        }

        Assert.Equal(69, (await ExpectAsync("tea", 140)).UnitsToday);
        await AssertUndisturbedAsync();

        await _shop.ForecastAllAsync();
        _runs++;
        Assert.Equal(1, await _shop.CountAsync("forecasts where units_today = 69 and round(next28_days) = 140"));
        await AssertUndisturbedAsync();
    }

    [Fact]
    public async Task A_first_sale_creates_a_forecast_that_survives_runs_until_it_is_cancelled()
    {
        await _shop.PublishAsync(Order("first", "mug", 2, _shop.Clock.Now));

        var first = await ExpectAsync("mug", 2.1);
        Assert.Equal((DateOnly.FromDateTime(LastDay.Date), 2), (first.Origin, first.UnitsToday));
        await _shop.ForecastAllAsync();
        _runs++;
        Assert.Equal(1, await _shop.CountAsync("forecasts where product_id = 'mug' and history_days = 0"));

        await _shop.PublishAsync(Cancellation("first"));
        await _shop.SettleAsync();
        Assert.Equal(1, await _shop.CountAsync("forecasts"));
        await AssertUndisturbedAsync();
    }

    [Fact]
    public async Task An_import_waits_for_a_run()
    {
        await _shop.PublishAsync(Order("imported", "pot", 28, LastDay) with { Backfill = true });
        await _shop.PublishAsync(Cancellation("tea-3") with { Backfill = true });
        await _shop.ConsumedAsync();

        await _shop.PublishAsync(Order("live", "mug", 1, LastDay));

        await ExpectAsync("mug", 1);
        Assert.Equal(0, await _shop.CountAsync("forecasts where product_id = 'pot'"));
        Assert.Equal(112, (await ExpectAsync("tea", null)).Next28Days, 1e-6);
    }

    [Fact]
    public async Task Replicas_that_did_not_perform_the_run_still_update_forecasts()
    {
        await using var second = await _shop.StartReplicaAsync();
        await _shop.RestartAsync("Forecasting:ReviewDays", "1");

        await _shop.PublishAsync(Order("new", "mug", 1, LastDay));

        await ExpectAsync("mug", 1);
        Assert.Equal(0, await _shop.CountAsync("stale_forecasts"));
        await AssertUndisturbedAsync();
    }

    [Fact]
    public async Task The_first_sale_of_a_new_day_starts_its_run()
    {
        await _shop.PassAsync(1);

        await _shop.PublishAsync(Order("morning", "mug", 1, _shop.Clock.Now));

        var origin = DateOnly.FromDateTime(LastDay.Date).AddDays(1);
        Assert.Equal(origin, (await ExpectAsync("mug", 1)).Origin);
        Assert.Equal(origin, (await ExpectAsync("tea", null)).Origin);
    }

    // Asserts that no further run started and that only the last run's forecast is stored.
    private async Task AssertUndisturbedAsync()
    {
        Assert.Equal(_runs, await _shop.CountAsync("forecast_runs"));
        Assert.Equal(2, await _shop.CountAsync("accuracy_records"));
        Assert.Equal(2, await _shop.CountAsync("accuracy_records where round(expected[1]) = 4 * days"));
    }

    private async Task<ForecastResponse> ExpectAsync(string product, double? units)
    {
        await _shop.SettleAsync();
        var forecast = await new PlanningClient(_shop.Service.CreateClient("read")).GetForecastAsync(product);
        if (units is { } expected)
        {
            Assert.Equal(expected, forecast.Next28Days, 0.05);
        }

        return forecast;
    }

    private Task<LearntShop> LearntAsync() =>
        _shop.Service.Services.GetRequiredService<ShopModelCache>().GetForRunAsync(0, default, default);
}
