using System.Text.Json;
using Dapper;
using Ecom.Contracts;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Learnt effects are updated when the shop corrects its data. Drinks sold double one week in four.</summary>
public sealed class RelearningTests : IAsyncLifetime
{
    private RunningForecasting _shop = null!;

    public async Task InitializeAsync()
    {
        _shop = await StartAsync(("Forecasting:RefreshInterval", "30.00:00:00"));
        await RunAsync("""
            insert into order_lines (order_id, product_id, placed_at, day, units, revenue)
            select product || back, product, @LastDay - make_interval(days => back), @LastDay::date - back,
                   usual * case when usual < 20 and back % 28 between 14 and 20 then 2 else 1 end, 0
            from (values ('tea', 10), ('green', 6), ('mint', 2), ('pen', 30), ('ink', 20)) as sold (product, usual),
                 generate_series(0, 111) as back
            """);
        foreach (var product in new[] { "tea", "green", "mint" })
        {
            await ListAsync(product, "Drinks", 1000, daysBack: 200);
        }

        foreach (var back in new[] { 14, 42, 70, 98 })
        {
            await PromoteAsync($"week-{back}", back);
        }
    }

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task A_deleted_promotion_is_unlearnt_immediately()
    {
        var right = await LearnAsync();
        await PromoteAsync("mistake", daysBack: 28);
        await PromoteAsync("week-14", daysBack: 14);
        Assert.NotEqual(right, await LearnAsync(), 0.01);

        using var deleted = await _shop.Service.CreateClient("ops").DeleteAsync("/v1/promotions/mistake");

        Assert.Equal(right, await LearnAsync(), 1e-9);
    }

    [Fact]
    public async Task A_corrected_price_takes_effect_immediately()
    {
        var right = await LearnAsync();
        await ListAsync("tea", "Drinks", 500, daysBack: 10);
        Assert.NotEqual(right, await LearnAsync(), 0.01);

        await ListAsync("tea", "Drinks", 1000, daysBack: 10);

        Assert.Equal(right, await LearnAsync(), 1e-9);
    }

    [Fact]
    public async Task A_changed_category_takes_effect_immediately()
    {
        var before = await LearnAsync();
        await ListAsync("tea", "Office", 1000, daysBack: 0);
        var moved = await LearnAsync();

        await _shop.RestartAsync("Forecasting:RefreshInterval", "30.00:00:00");

        Assert.NotEqual(before, moved);
        Assert.Equal(await LearnAsync(), moved, 1e-9);
    }

    [Fact]
    public async Task A_run_that_detects_a_drop_in_accuracy_relearns_from_scratch()
    {
        var before = await LearnAsync();

        // No tracked input changes, so only relearning from all sales finds the larger effect.
        await RunAsync("""
            update order_lines set units = 2 * units
            where product_id not in ('pen', 'ink') and (@LastDay::date - day) % 28 between 14 and 20;
            insert into accuracy_records (source, days, origin, product_id, method, expected, sold, days_in_stock)
            select 'live', 28, @LastDay::date - 27 - back, 'tea', 'mean',
                   array[case when back < 7 then 140 else 252 end], '{280}', '{28}'
            from generate_series(0, 60) as back
            """);
        await _shop.PassAsync(days: 1);
        var after = await LearnAsync();

        await _shop.SettleAsync();
        Assert.Equal(1, await _shop.CountAsync("accuracy_falls"));
        await _shop.RestartAsync("Forecasting:RefreshInterval", "30.00:00:00");
        Assert.NotEqual(before, after, 0.01);
        Assert.Equal(await LearnAsync(), after, 1e-9);
    }

    // Returns the effect of a 25% discount on the demand for tea.
    private async Task<double> LearnAsync()
    {
        await _shop.ForecastAllAsync();
        await using var connection = await OpenAsync();
        return await connection.QuerySingleAsync<double>(
            "select power(0.75, elasticity) * advertising from forecasts where product_id = 'tea'");
    }

    private async Task PromoteAsync(string id, int daysBack)
    {
        _shop.Clock.Now += TimeSpan.FromMinutes(1);
        var lastDay = DateOnly.FromDateTime(LastDay.Date).AddDays(-daysBack);
        using var sent = await _shop.Service.CreateClient("ops").PutAsJsonAsync(
            $"/v1/promotions/{id}",
            new { category = "Drinks", discount = 0.25, firstDay = lastDay.AddDays(-6), lastDay },
            JsonSerializerOptions.Web);
        Assert.True(sent.IsSuccessStatusCode, await sent.Content.ReadAsStringAsync());
    }

    private async Task ListAsync(string product, string category, long price, int daysBack)
    {
        var sent = _shop.Product(product, stock: null) with
        {
            Category = category,
            Price = new Money { Amount = price, Currency = "GBP", BaseAmount = price, BaseCurrency = "GBP" },
            ChangedAt = LastDay.AddDays(-daysBack),
        };
        await _shop.PublishAsync(sent);
        await _shop.ConsumedAsync();
    }

    private async Task RunAsync(string sql)
    {
        await using var connection = await OpenAsync();
        await connection.ExecuteAsync(sql, new { LastDay });
    }

    private ValueTask<NpgsqlConnection> OpenAsync() =>
        _shop.Service.Services.GetRequiredService<NpgsqlDataSource>().OpenConnectionAsync();
}
