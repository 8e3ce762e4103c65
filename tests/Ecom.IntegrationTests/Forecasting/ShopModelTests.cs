using Dapper;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

public sealed class ShopModelTests
{
    [Fact]
    public async Task A_shop_of_many_products_is_forecast_by_what_they_have_in_common()
    {
        await using var shop = await StartAsync(("Forecasting:BacktestOrigins", "10"));
        await SellAsync(shop, products: 130, days: 420);

        // The first run trains a model, which takes minutes on a busy machine.
        await Eventually.ReadAsync(() => shop.CountAsync("forecasts"), count => count == 130, seconds: 480);

        var forecast = await shop.ForecastAsync("p-99", f => f.HistoryDays == 420);

        Assert.Equal("recent-rate", forecast.Backtest.Method);
        var mean = Assert.Single(forecast.OtherBacktests);

        using var pinned = await shop.Service.CreateClient("ops")
            .PutAsJsonAsync("/v1/products/p-99/method", new { method = "boosted-mean" });

        var boosted = await Eventually.ReadAsync(
            () => shop.ReadAsync<Forecast>("/v1/products/p-99/forecast"),
            one => one.Backtest.Method == "boosted-mean",
            seconds: 480);
        Assert.True(boosted.Backtest.Rmse < mean.Rmse);
    }

    // Every second product grows by a percent a day, the others shrink; all sold ten a day in the middle.
    private static async Task SellAsync(RunningForecasting shop, int products, int days)
    {
        const string Sql = """
            insert into order_lines (order_id, product_id, placed_at, day, units, revenue)
            select 'o-' || product || '-' || back, 'p-' || product, @LastDay - make_interval(days => back),
                   @LastDay::date - back,
                   round(10 * exp((@days / 2 - back) * case product % 2 when 0 then 0.005 else -0.005 end)
                       * (0.7 + 0.6 * ((hashtext(product || '/' || back) & 1023) / 1023.0))), 100
            from generate_series(1, @products) as product, generate_series(0, @days - 1) as back
            """;

        await using var connection = await shop.Service.Services.GetRequiredService<NpgsqlDataSource>()
            .OpenConnectionAsync();
        await connection.ExecuteAsync(Sql, new { LastDay, products, days });
    }
}
