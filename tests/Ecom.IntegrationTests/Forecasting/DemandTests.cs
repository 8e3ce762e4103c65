using Ecom.Contracts;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tests which orders count as demand, and on which days.</summary>
public sealed class DemandTests : IAsyncLifetime
{
    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync() => _running = await RunningForecasting.StartAsync();

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    [Fact]
    public async Task An_unfinished_day_does_not_count_as_zero_demand()
    {
        await Shop.SellAsync("steady", days: 56, unitsOn: _ => 3);
        await Shop.PublishAsync(Order("today", "other", 1, Shop.Clock.Now.AddHours(-1)));

        var steady = await Shop.ForecastAsync("steady", f => f.HistoryDays == 56 && f.Next28Days > 83.5);

        Assert.Equal(84, steady.Next28Days, 0.5);
        Assert.Equal(24, steady.ReorderPoint, 0.5);
        Assert.Equal(DateOnly.FromDateTime(Shop.Clock.Now.Date), steady.Days[0].Day);
    }

    [Fact]
    public async Task Three_days_of_sales_are_forecast_and_a_product_without_any_is_explained()
    {
        await Shop.StockAsync("unsold", 5);
        await Shop.SellAsync("new", days: 3, unitsOn: _ => 2);

        var fresh = await Shop.ForecastAsync("new", f => f.HistoryDays == 3);
        using var unsold = await Shop.Service.CreateClient("read").GetAsync("/v1/products/unsold/forecast");

        Assert.Equal(56, fresh.Next28Days, 0.5);
        Assert.Equal(404, (int)unsold.StatusCode);
        Assert.Contains("not sold recently", await unsold.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Over_five_weeks_without_any_sale_in_the_shop_count_as_zero_demand()
    {
        await Shop.SellAsync("tea", days: 60, unitsOn: _ => 3, until: 40);

        var forecast = await Shop.ForecastAsync("tea", f => f.HistoryDays == 100);

        Assert.Equal(new DateOnly(2026, 11, 20), forecast.Origin);
        Assert.InRange(forecast.Next28Days, 0, 30);
    }

    [Fact]
    public async Task An_old_history_that_was_only_imported_is_forecast_from_its_own_last_day()
    {
        var lastDay = LastDay.AddYears(-15);
        for (var back = 0; back < 30; back++)
        {
            await Shop.PublishAsync(Order($"old-{back}", "tea", 3, lastDay.AddDays(-back)) with { Backfill = true });
        }

        await Shop.ConsumedAsync();
        Assert.Equal(30, await Shop.CountAsync("order_lines"));

        var forecast = await Shop.ForecastAsync("tea", f => f.HistoryDays == 30 && f.Next28Days > 83.5);

        Assert.Equal(new DateOnly(2011, 11, 20), forecast.Origin);
        Assert.Equal(84, forecast.Next28Days, 0.5);
    }

    [Fact]
    public async Task Bot_orders_do_not_count_as_demand()
    {
        for (var order = 0; order < 10; order++)
        {
            await Shop.PublishAsync(Order($"bot-{order}", "bait", 7, LastDay.AddDays(-order)) with
            {
                Source = new Source { IsBot = true },
            });
        }

        await Shop.SellAsync("tea", days: 10, unitsOn: _ => 1);
        await Shop.ForecastAsync("tea", f => f.HistoryDays == 10);

        await Shop.NoForecastAsync("bait");
        Assert.Equal(10, await Shop.CountAsync("order_lines"));
    }

    [Fact]
    public async Task A_product_that_no_longer_sells_is_not_forecast()
    {
        string[] products = ["off", "ended", "announced", "cancelled", "slow", "tea"];
        foreach (var product in products)
        {
            await Shop.SellAsync(product, days: 20, unitsOn: _ => 4);
        }

        foreach (var product in products)
        {
            await Shop.ForecastAsync(product, f => f.HistoryDays == 20);
        }

        await Shop.PublishAsync(Shop.Product("off", stock: 0) with { Active = false });
        await Shop.PublishAsync(Shop.Product("ended", stock: 0) with { AvailableUntil = LastDay });
        await Shop.PublishAsync(Shop.Product("announced", stock: 0) with { AvailableFrom = LastDay.AddDays(9) });
        for (var back = 0; back < 20; back++)
        {
            await Shop.PublishAsync(Cancellation($"cancelled-{back}"));
        }

        foreach (var product in products[..4])
        {
            await Shop.NoForecastAsync(product);
        }

        Assert.Equal(["slow", "tea"], await ForecastProductsAsync());

        // Half a year later one of the two still sells.
        await Shop.PassAsync(200);
        await Shop.PublishAsync(Order("late", "tea", 4, Shop.Clock.Now.AddDays(-1)));
        await Shop.ForecastAsync("tea", f => f.HistoryDays == 220);
        await Shop.NoForecastAsync("slow");
        Assert.Equal(1, await Shop.CountAsync("forecasts"));
    }

    private async Task<IEnumerable<string>> ForecastProductsAsync()
    {
        var forecasts = await Shop.ReadAsync<List<Forecast>>("/v1/forecasts");
        return forecasts.Select(forecast => forecast.ProductId).Order(StringComparer.Ordinal);
    }
}
