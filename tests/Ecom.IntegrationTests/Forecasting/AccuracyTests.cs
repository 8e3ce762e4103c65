using Dapper;
using Ecom.Contracts.Models;
using Ecom.Testing;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

public sealed class AccuracyTests
{
    [Fact]
    public async Task A_week_of_much_worse_forecasts_is_announced_once()
    {
        await using var shop = await RunningForecasting.StartAsync();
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
            insert into forecast_records (
                product_id, origin, method, expected, plain, low80, high80, low95, high95, sold, was_out)
            select 'tea', @LastDay::date - 28 - back, 'mean', case when back < 7 then 140 else 252 end,
                   280, 0, 900, 0, 900, 280, false
            from generate_series(0, 60) as back
            on conflict (origin, product_id) do update set expected = excluded.expected
            """;

        await using var connection = await shop.Service.Services.GetRequiredService<NpgsqlDataSource>()
            .OpenConnectionAsync();
        await connection.ExecuteAsync(Sql, new { RunningForecasting.LastDay });
    }

    private sealed record Fall(DateOnly FoundOn, double Accuracy, double Expected);
}
