using Dapper;
using Ecom.Api.Forecasting;
using Ecom.Contracts.Models;
using Ecom.Forecasting.Refresh;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

public sealed class AccuracyTests
{
    [Theory]
    [InlineData(70, 1)]
    [InlineData(14, 4)]
    public async Task Slow_new_and_sold_out_products_count(int shopDays, double meanOfSlow)
    {
        await using var shop = await StartAsync(("Forecasting:RefreshInterval", "30.00:00:00"));
        await shop.SellAsync("tea", shopDays, _ => 10);
        await shop.SellAsync("slow", days: 1, _ => 2, until: 6);
        var tea = await shop.ForecastAsync("tea", _ => true);

        // The tea is in stock for one of the four weeks.
        await shop.SellAsync("tea", days: 7, _ => 8, until: -7);
        await shop.SellAsync("slow", days: 1, _ => 2, until: -20);
        await shop.SellAsync("new", days: 1, _ => 5, until: -10);
        await shop.PassAsync(days: 7);
        await shop.StockAsync("tea", 0);
        await shop.PassAsync(days: 21);
        await shop.ForecastAllAsync();

        var rows = await shop.ReadAsync<Accuracy[]>("/v1/accuracy?by=product");
        Assert.Equal(
            [("tea", 56, 0.25), ("new", 5, 1), ("slow", 2, Math.Abs(meanOfSlow - 2) / 2)],
            rows.Select(row => (row.Group, row.Sold, Math.Round(row.PlainMeanWape!.Value, 6))));
        Assert.Equal(tea.Next28Days / 4, rows[0].Expected, 0.001);
        Assert.Equal((0, 1), (rows[1].Expected, rows[1].Wape));
        var total = Assert.Single(await shop.ReadAsync<Accuracy[]>("/v1/accuracy"));
        Assert.Equal((5, 70 + meanOfSlow), (total.SoldWithoutForecast, total.PlainMeanExpected));
        Assert.Equal(tea.Next28Days * 3 / 4, total.ExpectedWhileSoldOut, 0.001);
    }

    [Fact]
    public async Task A_backtest_of_a_sample_says_so_and_counts_no_other_products()
    {
        await using var shop = await StartAsync(("Forecasting:BacktestProducts", "1"));
        await shop.Service.Services.GetRequiredService<NpgsqlDataSource>().ExecuteAsync(
            """
            insert into order_lines (order_id, product_id, day, placed_at, units, revenue)
            select 'o' || back, 'p' || i, @LastDay::date - back, @LastDay - back * interval '1 day', 1, 200
            from generate_series(1, 4) as i, generate_series(0, 59) as back
            """,
            new { LastDay },
            CancellationToken.None);

        var rows = await Eventually.ReadAsync(() => shop.ReadAsync<Accuracy[]>("/v1/accuracy"), all => all.Length > 0);

        Assert.Equal((28, 0, 0.25), (rows[0].Sold, rows[0].SoldWithoutForecast, rows[0].SampleShare));
    }

    [Fact]
    public async Task A_backtest_that_nobody_reads_waits_for_the_night()
    {
        await using var shop = await StartAsync(("Forecasting:BacktestProducts", "1"));
        await shop.SellAsync("tea", 60, _ => 1);
        await shop.ForecastAllAsync();
        await JobCycle.RunAsync<ForecastJob>(shop.Service);
        Assert.Equal(0, await shop.CountAsync("backtest_progress"));

        shop.Clock.Now = LastDay.AddDays(1).AddHours(15);
        await shop.ForecastAllAsync();

        await Eventually.BeTrueAsync(
            async () => await shop.CountAsync("accuracy_records where source = 'backtest'") > 0);
    }

    [Fact]
    public async Task A_week_of_much_worse_forecasts_is_announced_once()
    {
        await using var shop = await StartAsync();
        var sent = new List<ModelQualityDegraded>();
        var bus = shop.Service.Services.GetRequiredService<IBusControl>();
        await bus.ConnectReceiveEndpoint("hears-of-falls", endpoint => endpoint.Handler<ModelQualityDegraded>(context =>
        {
            sent.Add(context.Message);
            return Task.CompletedTask;
        })).Ready;
        await shop.SellAsync("tea", days: 40, _ => 10);
        await RecordAsync(shop);

        await shop.ForecastAllAsync();
        var falls = await shop.ReadAsync<List<Fall>>("/v1/accuracy/falls");
        Assert.NotEmpty(falls);
        await shop.ForecastAllAsync();
        await shop.PassAsync(days: 1);
        await shop.ForecastAllAsync();

        // 280 units sold in four weeks. Every forecast was 252, except for 140 in the last week.
        var fall = Assert.Single(await shop.ReadAsync<List<Fall>>("/v1/accuracy/falls"));
        Assert.Equal((falls[0].FoundOn, 0.5, 0.9), (fall.FoundOn, fall.Accuracy, fall.Expected));
        await Eventually.BeTrueAsync(() => Task.FromResult(sent.Count > 0));
        Assert.Equal(("demand", 0.5, 0.9), (sent.Single().Model, sent[0].Value, sent[0].Expected));
    }

    // Stores one forecast per day, each already evaluated.
    private static async Task RecordAsync(RunningForecasting shop)
    {
        const string Sql = """
            insert into accuracy_records (source, days, origin, product_id, method, expected, sold, days_in_stock)
            select 'live', 28, @LastDay::date - 28 - back, 'tea', 'mean',
                   array[case when back < 7 then 140 else 252 end], '{280}', '{28}'
            from generate_series(0, 60) as back
            on conflict (source, days, origin, product_id) do update set expected = excluded.expected
            """;

        await using var connection = await shop.Service.Services.GetRequiredService<NpgsqlDataSource>()
            .OpenConnectionAsync();
        await connection.ExecuteAsync(Sql, new { LastDay });
    }

    private sealed record Fall(DateOnly FoundOn, double Accuracy, double Expected);
}
