using System.Net;
using Dapper;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

public sealed class DemandChangeTests
{
    [Fact]
    public async Task Shifts_gaps_and_closed_weekdays_are_forecast_and_listed()
    {
        await using var shop = await StartAsync();
        await SellAsync(shop);
        var weekdays = await shop.ForecastAsync("weekdays", forecast => forecast.HistoryDays > 130);

        var changed = await shop.ReadAsync<Changed[]>("/v1/forecasts?change=any");

        Assert.Equal(["rising", "gap", "falling"], changed.Select(one => one.ProductId));

        // Both changes are two weeks old. The means of eight weeks are 8 and 11.75 a day.
        Assert.InRange(changed[0].Next28Days / 28, 12, 20);
        Assert.Equal(280, changed[1].Next28Days, 6.0);
        Assert.InRange(changed[2].Next28Days / 28, 2, 5.5);
        Assert.Equal(
            "Demand rose around 7 November 2026. The product has since sold about 20 a day instead of 4. The forecast "
                + "does not fully follow this yet, so check the next order.",
            changed[0].Warning);
        Assert.Contains("nothing for 41 days from 7 October 2026", changed[1].Warning, StringComparison.Ordinal);
        Assert.Equal(changed[2], await shop.ReadAsync<Changed>("/v1/products/falling/forecast"));
        Assert.Equal(changed[1], Assert.Single(await shop.ReadAsync<Changed[]>("/v1/forecasts?change=stock_out")));
        Assert.All(weekdays.Days, day =>
            Assert.Equal(day.Day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday, day.High95 == 0));
        using var unknown = await shop.Service.CreateClient("read").GetAsync("/v1/forecasts?change=up");
        Assert.Equal(HttpStatusCode.BadRequest, unknown.StatusCode);

        // The first has 50 days of stock at its new level, and the second has 5.
        await shop.StockAsync("falling", 100);
        await shop.StockAsync("rising", 100);
        Assert.Equal("rising", Assert.Single(await shop.ReadProposalsAsync(all => all.Count > 0)).ProductId);
    }

    private static async Task SellAsync(RunningForecasting shop)
    {
        const string Sql = """
            insert into order_lines (order_id, product_id, placed_at, day, units, revenue)
            select 'o-' || back, product, @LastDay - make_interval(days => back), @LastDay::date - back,
                   units, 100 * units
            from generate_series(0, 139) as back, lateral (values
                ('rising', case when back < 14 then 20 else 4 end),
                ('falling', case when back < 14 then 2 else 15 end),
                ('gap', case when back between 4 and 44 then 0 else 10 end),
                ('weekdays', case when extract(isodow from @LastDay::date - back) < 6 then 8 + back % 5 else 0 end)
            ) as sales (product, units)
            where units > 0
            """;

        await using var connection = await shop.Service.Services.GetRequiredService<NpgsqlDataSource>()
            .OpenConnectionAsync();
        await connection.ExecuteAsync(Sql, new { LastDay });
    }

    private sealed record Changed(string ProductId, double Next28Days, string? Warning);
}
