using System.Net;
using System.Text.Json;
using Ecom.Api.Forecasting;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tests the coming year and the service level in shops with three years of sales.</summary>
public sealed class YearAheadTests : IAsyncLifetime
{
    private RunningForecasting _shop = null!;

    public async Task InitializeAsync() => _shop = await RunningForecasting.StartAsync();

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task A_product_in_its_low_season_keeps_its_year_and_a_faded_one_gets_a_warning()
    {
        const string IsWinter = "extract(month from day) not between 3 and 8";
        await SellAsync(4, $"""
            case product when 1 then case when {IsWinter} then 1 else 20 end
                         when 2 then case when {IsWinter} then 0 else 20 end
                         when 3 then case when day >= '2026-09-01' then 1 else 20 end else 5 end
            """);

        // Today's level alone would give a tenth.
        Assert.InRange(await CompareYearsAsync("productId=p1"), 0.7, 1.2);
        Assert.InRange(await CompareYearsAsync("productId=p2"), 0.75, 1.25);
        var warned = Assert.Single(await _shop.ReadAsync<ForecastResponse[]>("/v1/forecasts?change=year"));
        Assert.Equal("p3", warned.ProductId);
        Assert.Contains("far below the 5,", warned.Warning, StringComparison.Ordinal);
        Assert.InRange(await CompareYearsAsync("productId=p3"), 0.03, 0.35);
    }

    [Fact]
    public async Task Growth_continues_until_a_planner_overwrites_it()
    {
        await SellAsync(24, "4 * power(1.25, -back / 365.0)");
        var ops = _shop.Service.CreateClient("ops");

        Assert.InRange((await _shop.ReadAsync<ShopGrowth>("/v1/growth")).Rate, 0.21, 0.29);
        Assert.InRange(await CompareYearsAsync(), 1.19, 1.31);

        using var planned = await ops.PutAsJsonAsync("/v1/growth", new { rate = -0.1 });
        using var rejected = await ops.PutAsJsonAsync("/v1/growth", new { rate = -1 });
        await _shop.ForecastAllAsync();

        Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
        Assert.Contains("nothing would sell", await rejected.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.True(await _shop.ReadAsync<ShopGrowth>("/v1/growth") is { Rate: -0.1, Measured: > 0.2, Products: 24 });
        Assert.InRange(await CompareYearsAsync(), 0.87, 0.96);

        using var deleted = await ops.DeleteAsync("/v1/growth");
        await _shop.ForecastAllAsync();
        Assert.InRange(await CompareYearsAsync(), 1.19, 1.31);
    }

    [Fact]
    public async Task Surges_raise_the_safety_stock_and_deliveries_show_the_achieved_level()
    {
        await SellAsync(40, "case when (hashtext(product || '#' || back / 7) & 15) = 0 then 10 else 4 end");
        await ExecuteAsync("""
            insert into stock_receipts
            select 'p1', gen_random_uuid(), @LastDay - make_interval(days => back), 10
            from unnest(array[10, 30, 50, 70, 200]) as back;
            insert into stock_outs
            values ('p1', @LastDay - interval '50 days', @LastDay - interval '33 days', @LastDay - interval '30 days')
            """);
        await _shop.StockAsync("p2", 30);

        var report = await _shop.ReadAsync<ServiceLevelReport>("/v1/service-level");

        Assert.Equal((0.95, 0.75, 4), (report.Requested, report.Achieved!.Value, report.Deliveries));
        Assert.True(report.Replay is { Uncalibrated: < 0.94, Calibrated: 0.95, NextPointStock: > 0 }, $"{report}");
        var forecast = await _shop.ReadAsync<Forecast>("/v1/products/p2/forecast");
        var proposal = Assert.Single(await _shop.ReadProposalsAsync(all => all.Count > 0));
        Assert.Equal(forecast.ReorderPoint, proposal.ReorderPoint, tolerance: 1);
    }

    private async Task<double> CompareYearsAsync(string query = "")
    {
        var year = (await _shop.ReadAsync<JsonElement>($"/v1/outlook?{query}")).GetProperty("year");
        return year.GetProperty("expected").GetDouble() / year.GetProperty("lastYear").GetDouble();
    }

    private async Task SellAsync(int products, string dailyRate)
    {
        await ExecuteAsync($"""
            insert into order_lines (order_id, product_id, placed_at, day, units, revenue)
            select 'o' || back, 'p' || product, @LastDay - make_interval(days => back), day, units, 100 * units
            from generate_series(1, {products}) as product, generate_series(0, 1054) as back,
                 lateral (select @LastDay::date - back as day) as dated,
                 lateral (select ({dailyRate})::float8 as rate offset 0) as rated,
                 lateral (select count(*) as units from generate_series(1, 32) as try
                          where (hashtext(concat_ws('/', product, back, try)) & 1023) < 32 * rate) as sold
            where units > 0
            """);
        await _shop.ForecastAllAsync();
    }

    private Task<int> ExecuteAsync(string sql) => _shop.Service.Services.GetRequiredService<NpgsqlDataSource>()
        .ExecuteAsync(sql, new { RunningForecasting.LastDay }, CancellationToken.None);
}
