using System.Net;
using System.Text.Json;
using Ecom.Api.Forecasting;
using Ecom.Client;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>The year ahead and its back-test. The last day of sales is Friday, 20 November 2026.</summary>
public sealed class OutlookTests
{
    [Fact]
    public async Task Twelve_months_add_up_over_products_and_stand_beside_last_year()
    {
        await using var shop = await StartAsync();
        await ExecuteAsync(shop, $"""
            insert into products (product_id, version, name, category, group_id, price, active)
            values ('tea', 1, 'Tea', 'Drinks / Hot', null, 300, true), ('cap-s', 1, 'S', 'Hats', 'cap', 500, true),
                   ('cap-l', 1, 'L', 'Hats', 'cap', null, true);
            {Import("tea", 400, "10")} {Import("cap-s", 400, "2")} {Import("cap-l", 400, "4")}
            insert into cancelled_orders values ('tea-340');
            """);
        using var ops = shop.Service.CreateClient("ops");
        using var corrected = await ops.PostAsJsonAsync(
            "/v1/products/tea/corrections",
            new { factor = 2, firstDay = "2027-06-01", lastDay = "2027-06-30", reason = "Fair" });
        using var promoted = await ops.PutAsJsonAsync(
            "/v1/promotions/autumn", new { discount = 0.5, firstDay = "2027-09-01", lastDay = "2027-09-30" });
        await shop.ForecastAllAsync();
        var client = new PlanningClient(shop.Service.CreateClient("read"));

        var months = (await client.GetOutlookAsync(productId: "tea")).Periods;
        Assert.Equal((13, new DateOnly(2027, 11, 30)), (months.Count, months[^1].LastDay));
        Assert.Equal((200, 40_000), (months[0].Sold, months[0].SoldRevenue));
        Assert.Equal([300, 300, 310, 280], months.Take(4).Select(month => month.LastYear));
        Assert.Null(months[^1].LastYear);
        Assert.Equal(100, months[0].Expected!.Value, 5.0);
        Assert.Equal(600, months[7].Expected!.Value, 30.0);
        Assert.Equal([300, 150, 300], months.Take(9..12).Select(one => Math.Round(one.Revenue / one.Expected ?? 0)));

        var caps = await client.GetOutlookAsync("week", group: "cap", pastDays: 60);
        Assert.Equal((2, 0, 6 * 364), (caps.Products, caps.ProductsWithoutPrice, caps.Year.LastYear));
        Assert.Equal(new DateOnly(2026, 9, 21), caps.Periods[0].FirstDay);
        Assert.True(caps.Periods[0] is { Sold: 42, Expected: null, LastYear: null });
        Assert.Equal(42, caps.Periods[^1].Expected!.Value, 2.0);

        // The large cap has no list price, and was sold for 2.00.
        const double MeanPrice = ((2 * 500) + (4 * 200)) / 6.0;
        var hats = (await shop.ReadAsync<JsonElement>("/v1/demand?category=Hats"))[0];
        Assert.Equal(MeanPrice, caps.Periods[^1].Revenue / caps.Periods[^1].Expected ?? 0, 5.0);
        Assert.Equal(MeanPrice, hats.GetProperty("revenue").GetDouble() / hats.GetProperty("units").GetDouble(), 5.0);

        var (drinks, all) = (await client.GetOutlookAsync(category: "drinks"), await client.GetOutlookAsync("day"));
        Assert.Equal(drinks.Year.Expected + caps.Year.Expected ?? 0, all.Year.Expected!.Value, 0.01);
        Assert.All(all.Periods, day => Assert.InRange(day.Expected!.Value, day.Low95!.Value, day.High95!.Value));

        using var read = shop.Service.CreateClient("read");
        Assert.Matches(
            @"\n2027-02-01,2027-02-28,.*,448,89600,\d+,,\d+\r", await read.GetStringAsync("/v1/outlook?format=csv"));
        Assert.Matches(
            @"category,2026-11-01,.*,2027-11-01\r\ncap-l,L,Hats,[34]\d.*\ncap-s,.*\n$",
            await read.GetStringAsync("/v1/outlook/products?group=cap&format=csv"));
        (string Query, int Status)[] wrong =
            [("by=year", 400), ("pastDays=-1", 400), ("group=cap&productId=tea", 400), ("group=hat", 404)];
        foreach (var (query, status) in wrong)
        {
            using var response = await read.GetAsync($"/v1/outlook?{query}");
            Assert.Equal(status, (int)response.StatusCode);
        }
    }

    [Fact]
    public async Task The_usual_discount_includes_coupons_and_free_goods_but_no_entered_promotion()
    {
        await using var shop = await StartAsync();
        var client = new PlanningClient(shop.Service.CreateClient("read"));
        Assert.Equal(0, (await client.GetOutlookAsync()).DiscountShare);

        // A coupon takes a tenth of the tea's price, and each fifth unit is a free mug.
        await ExecuteAsync(shop, $"""
            insert into products (product_id, version, name, price, active)
            values ('tea', 1, 'Tea', 200, true), ('mug', 1, 'Mug', 200, true);
            {Import("tea", 100, "8")} {Import("mug", 100, "2")}
            update order_lines set revenue = 0 where product_id = 'mug';
            update order_lines set revenue = revenue / 2 where day between '2026-11-01' and '2026-11-14';
            update order_lines set net_sales = 0.9 * revenue;
            """);
        using var ops = shop.Service.CreateClient("ops");
        using var promoted = await ops.PutAsJsonAsync(
            "/v1/promotions/autumn", new { discount = 0.5, firstDay = "2026-11-01", lastDay = "2026-11-14" });
        await shop.ForecastAllAsync();

        var outlook = await client.GetOutlookAsync();
        Assert.Equal(0.28, outlook.DiscountShare, 1e-6);
        Assert.All(outlook.Periods, period => Assert.Equal(period.SoldNetRevenue, period.SoldRevenue));
    }

    [Fact]
    public async Task Only_the_total_of_the_whole_shop_allows_for_products_that_have_not_sold_yet()
    {
        await using var shop = await StartAsync();

        // Every second day, a new product sells its only two pieces.
        await ExecuteAsync(shop, $"""
            insert into products (product_id, version, name, category, active) values ('tea', 1, 'Tea', 'Drinks', true);
            {Import("tea", 200, "2")} {Import("print", 200, "1")}
            update order_lines set product_id = 'print-' || (date '2026-11-20' - day) / 2 where product_id = 'print';
            insert into products (product_id, version, name, active)
            select distinct product_id, 1, 'Print', false from order_lines on conflict do nothing;
            """);
        await shop.ForecastAllAsync();
        var client = new PlanningClient(shop.Service.CreateClient("read"));

        var (all, drinks) = (await client.GetOutlookAsync(), await client.GetOutlookAsync(category: "Drinks"));
        var total = (await shop.ReadAsync<JsonElement>("/v1/demand"))[0];

        Assert.Equal(3 * 28, total.GetProperty("units").GetDouble(), 0.1 * 3 * 28);
        Assert.Equal(all.OtherShare, total.GetProperty("otherShare").GetDouble());
        Assert.InRange(all.OtherShare, 0.2, 0.4);
        Assert.Equal(0, drinks.OtherShare);
        Assert.Equal(drinks.Year.Expected!.Value, (1 - all.OtherShare) * all.Year.Expected!.Value, 0.01);
    }

    [Fact]
    public async Task A_proposal_says_that_its_safety_stock_is_limited_until_a_planner_asks_for_a_service_level()
    {
        await using var shop = await StartAsync();
        await ExecuteAsync(shop, Import("vase", 200, "3") + "delete from order_lines where extract(day from day) <> 9");
        await shop.ForecastAllAsync();
        await shop.StockAsync("vase", 1);
        using var ops = shop.Service.CreateClient("ops");
        using var far = await ops.PutAsJsonAsync("/v1/products/vase/supply", new { leadTimeDays = 21 });

        var limited = (await shop.ReadProposalsAsync(found => found is [{ LeadTimeDays: 21 }]))[0];
        using var asked = await ops.PutAsJsonAsync(
            "/v1/products/vase/supply", new { leadTimeDays = 21, serviceLevel = 0.95 });
        var full = (await shop.ReadProposalsAsync(found => found is [{ SafetyStockLimited: false }]))[0];

        Assert.True(limited.SafetyStockLimited);
        Assert.Contains("The safety stock is limited", limited.Reason, StringComparison.Ordinal);
        Assert.True(full.SafetyStock > limited.SafetyStock);
    }

    [Fact]
    public async Task Missing_history_is_unknown_but_a_low_season_is_zero()
    {
        await using var shop = await StartAsync();
        var client = new PlanningClient(shop.Service.CreateClient("read"));

        // The history starts on 25 May, apart from two old orders. Nothing was sold in July and August.
        await ExecuteAsync(shop, $"""
            insert into products (product_id, version, name, active, stock) values ('tea', 1, 'Tea', true, 5);
            {Import("tea", 401, "10")}
            delete from order_lines where day < '2026-05-25' and order_id not in ('tea-300', 'tea-400')
                or day between '2026-07-01' and '2026-08-31';
            """);
        await shop.ForecastAllAsync();
        await AssertLastYearAsync([.. new long?[7], 300, 0, 0, 300, 310]);

        // Now the import ended in June, and live orders began in September.
        await ExecuteAsync(shop, "update order_lines set imported_at = null where day >= '2026-09-01'");
        await AssertLastYearAsync([.. new long?[7], 300, null, null, 300, 310]);

        async Task AssertLastYearAsync(long?[] months)
        {
            var (outlook, plan) = (await client.GetOutlookAsync(), await shop.ReadAsync<BuyingPlan>("/v1/buying-plan"));
            Assert.Equal(months, outlook.Periods.Take(12).Select(month => month.LastYear));
            Assert.Equal(months, plan.Months.Select(month => month.LastYearSoldUnits));
            Assert.Equal((null, null), (outlook.Year.LastYear, plan.Total.LastYearSoldUnits));
        }
    }

    [Fact]
    public async Task Lead_times_and_what_if_reach_a_year_ahead()
    {
        await using var shop = await StartAsync();
        await ExecuteAsync(shop, Import("tea", 140, "10"));
        using var ops = shop.Service.CreateClient("ops");
        using var near = await ops.PutAsJsonAsync("/v1/products/tea/supply", new { leadTimeDays = 27 });
        await shop.ForecastAllAsync();
        await shop.StockAsync("tea", 275);
        Assert.InRange((await shop.ReadProposalsAsync(found => found.Count == 1))[0].Quantity, 140, 190);

        using var far = await ops.PutAsJsonAsync(
            "/v1/products/tea/supply", new { leadTimeDays = 365, coverDays = 365 });
        var forecast = await shop.ForecastAsync("tea", one => one.ReorderPoint > 3_650);
        Assert.Equal(3_650, forecast.OrderUpTo - forecast.ReorderPoint, 50.0);
        Assert.Equal(28, forecast.Days.Count);

        using var tooFar = await ops.PutAsJsonAsync("/v1/suppliers/east", new { leadTimeDays = 366 });
        Assert.Equal(HttpStatusCode.BadRequest, tooFar.StatusCode);
        Assert.Contains("at most a year ahead", await tooFar.Content.ReadAsStringAsync(), StringComparison.Ordinal);

        await ExecuteAsync(shop, "update forecasts set elasticity = -1, advertising = 1");
        using var asked = await shop.Service.CreateClient("read").PostAsJsonAsync(
            "/v1/products/tea/what-if",
            new { discount = 0.5, firstDay = "2027-04-01", lastDay = "2027-04-10", leadTimeDays = 90 });
        var spring = (await asked.Content.ReadFromJsonAsync<WhatIfResponse>(JsonSerializerOptions.Web))!;
        Assert.Equal((new DateOnly(2027, 4, 1), new DateOnly(2027, 4, 10)), (spring.FirstDay, spring.LastDay));
        Assert.Equal((100, 200), (Math.Round(spring.Today.Units), Math.Round(spring.Changed.Units)));
    }

    [Fact]
    public async Task An_old_import_gets_a_backtest_that_knows_nothing_after_its_origins()
    {
        await using var shop = await StartAsync(("Forecasting:BacktestProducts", "10"));
        await shop.PassAsync(days: 100);
        await ExecuteAsync(
            shop, Import("tea", 180, "case when back < 28 then 40 else 10 end") + Import("new", 28, "1"));
        var client = new PlanningClient(shop.Service.CreateClient("read"));

        var days = await Eventually.ReadAsync(
            () => client.GetAccuracyAsync("day").ToArrayAsync().AsTask(), rows => rows.Length == 3);
        Assert.Equal(
            [("2026-10-23", 1_148), ("2026-09-25", 280), ("2026-08-28", 280)],
            days.Select(day => (day.Group, day.Sold)));
        Assert.All(days, day => Assert.Equal(("backtest", 280), (day.Source, Math.Round(day.Expected))));
        Assert.Equal((1_148 - 280) / 1_148.0, days[0].PlainMeanWape!.Value, 0.001);
        Assert.Equal((28, 1), (days[0].SoldWithoutForecast, days[0].SampleShare));
        Assert.Equal(
            [("1", 662), ("2", 424)],
            await client.GetAccuracyAsync("month").Select(month => (month.Group, month.Sold)).ToArrayAsync());

        // A forecast of days that had already passed never becomes a live result, however much more is imported.
        Assert.Equal(0, await shop.CountAsync("accuracy_records where source = 'live'"));

        // Twelve months count from today, which is 1 March.
        var months = (await client.GetOutlookAsync(productId: "new")).Periods;
        Assert.Equal(new DateOnly(2028, 3, 31), months[^1].LastDay);
        Assert.Equal(months[^3].Expected!.Value, months[^1].Expected!.Value, 2.0);

        // The back-test is not repeated.
        await ExecuteAsync(shop, "delete from accuracy_records");
        await shop.RestartAsync("Forecasting:BacktestProducts", "10");
        await shop.ForecastAllAsync();
        await shop.ReadAsync<Accuracy[]>("/v1/accuracy?source=backtest");
        Assert.Equal(0, await shop.CountAsync("backtest_progress where days_back <> '{}'"));
        Assert.Equal(0, await shop.CountAsync("accuracy_records"));
    }

    // One order a day at 200 pence a unit. The units may depend on "back", the days before the last.
    private static string Import(string product, int days, string units) => $"""
        insert into order_lines (order_id, product_id, day, placed_at, units, revenue, imported_at)
        select '{product}-' || back, '{product}', date '2026-11-20' - back,
               (date '2026-11-20' - back + time '12:00') at time zone 'UTC', {units}, 200 * {units}, now()
        from generate_series(0, {days} - 1) as back;
        """;

    private static async Task ExecuteAsync(RunningForecasting shop, string sql)
    {
        await using var command = shop.Service.Services.GetRequiredService<NpgsqlDataSource>().CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }
}
