using Ecom.Contracts.Models;
using Ecom.Forecasting.Refresh;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>An imported history is forecast once, at its end.</summary>
public sealed class ImportTests : IAsyncLifetime
{
    private RunningForecasting _shop = null!;

    public async Task InitializeAsync() => _shop = await StartAsync();

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_history_is_forecast_once_at_its_end_if_it_is_large_or_asks_for_it(bool isAnnounced)
    {
        using var early = await _shop.Service.CreateClient("ops").PostAsync("/v1/forecast-runs", null);
        await BeginAsync();
        await ImportAsync(from: 60, days: 60);
        var product = _shop.Product("tea", 5) with { AvailableFrom = LastDay.AddYears(-1), Backfill = true };
        await _shop.PublishAsync(product);
        await ImportAsync(from: 0, days: 60);
        Assert.Equal(0, await _shop.CountAsync("forecasts"));

        if (isAnnounced)
        {
            await _shop.PublishAsync(
                new HistoryImported { EventId = Guid.NewGuid(), ImportedAt = LastDay, Kinds = [] });
            await _shop.SettleAsync();
            Assert.Equal(0, await _shop.CountAsync("forecasts"));
        }

        await _shop.PublishAsync(HistoryMarks.End(orders: isAnnounced ? 0 : 120));
        await _shop.SettleAsync();

        Assert.Equal(1, await _shop.CountAsync("forecast_runs"));
        Assert.Equal(120, (await _shop.ReadAsync<Forecast>("/v1/products/tea/forecast")).HistoryDays);
    }

    [Fact]
    public async Task Live_sales_and_requests_are_served_during_an_import_but_the_schedule_waits_an_hour_at_most()
    {
        await BeginAsync();
        await ImportAsync(from: 0, days: 56);
        await _shop.ForecastAllAsync();
        await _shop.PassAsync(1);

        await _shop.PublishAsync(Order("live", "mug", 1, LastDay));
        await _shop.SettleAsync();
        Assert.Equal((2, 1), (await _shop.CountAsync("forecasts"), await _shop.CountAsync("forecast_runs")));

        await ExecuteAsync("update arriving_history set began_at = now() - interval '1 hour'");
        await _shop.SettleAsync();
        Assert.Equal(2, await _shop.CountAsync("forecast_runs"));
    }

    [Fact]
    public async Task A_few_late_orders_wait_for_the_next_run()
    {
        await BeginAsync();
        await ImportAsync(from: 0, days: 10);
        await _shop.ForecastAllAsync();

        await _shop.PublishAsync(HistoryMarks.End(orders: 10));
        await _shop.SettleAsync();

        Assert.Equal(1, await _shop.CountAsync("forecast_runs"));
    }

    [Fact]
    public async Task A_beginning_that_arrives_after_its_end_holds_nothing_up()
    {
        var (begin, end) = (HistoryMarks.Begin(), HistoryMarks.End());
        await _shop.PublishAsync(end);
        await _shop.ConsumedAsync();
        await _shop.PublishAsync(begin);
        await _shop.ConsumedAsync();

        Assert.Equal(1, await _shop.CountAsync("arriving_history where not is_arriving"));
    }

    private async Task BeginAsync()
    {
        await _shop.PublishAsync(HistoryMarks.Begin());
        await _shop.ConsumedAsync();
    }

    private async Task ImportAsync(int from, int days)
    {
        await Task.WhenAll(Enumerable.Range(from, days).Select(back =>
            _shop.PublishAsync(Order($"o{back}", "tea", 4, LastDay.AddDays(-back)) with { Backfill = true })));
        await _shop.ConsumedAsync();
        await JobCycle.RunAsync<ForecastJob>(_shop.Service);
    }

    private Task<int> ExecuteAsync(string sql) =>
        _shop.Service.Services.GetRequiredService<NpgsqlDataSource>().ExecuteAsync(sql, null, default);
}
