using Ecom.Contracts.Models;
using Ecom.Forecasting.Refresh;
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
    public async Task A_history_is_forecast_once_when_its_end_is_announced_or_it_stops(bool isAnnounced)
    {
        using var early = await _shop.Service.CreateClient("ops").PostAsync("/v1/forecast-runs", null);
        await PreventPausesAsync();
        await ImportAsync(from: 60, days: 60);
        var product = _shop.Product("tea", 5) with { AvailableFrom = LastDay.AddYears(-1), Backfill = true };
        await _shop.PublishAsync(product);
        await ImportAsync(from: 0, days: 60);
        Assert.Equal(0, await _shop.CountAsync("forecasts"));

        await (isAnnounced
            ? _shop.PublishAsync(new HistoryImported { EventId = Guid.NewGuid(), ImportedAt = LastDay, Kinds = [] })
            : ExecuteAsync("update arriving_history set last_at = now() - interval '1 minute'"));
        await _shop.SettleAsync();

        Assert.Equal(1, await _shop.CountAsync("forecast_runs"));
        Assert.Equal(120, (await _shop.ReadAsync<Forecast>("/v1/products/tea/forecast")).HistoryDays);
    }

    [Fact]
    public async Task Live_sales_and_requests_are_served_during_an_import_but_the_schedule_waits_an_hour_at_most()
    {
        await PreventPausesAsync();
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
        await PreventPausesAsync();
        await ImportAsync(from: 0, days: 10);
        await _shop.ForecastAllAsync();

        await ExecuteAsync("update arriving_history set last_at = now() - interval '1 minute'");
        await _shop.SettleAsync();

        Assert.Equal(1, await _shop.CountAsync("forecast_runs"));
    }

    // With its last arrival in the future, an import cannot end because the machine is slow.
    private Task PreventPausesAsync() => ExecuteAsync(
        "insert into arriving_history (began_at, last_at, orders) values (now(), now() + interval '1 day', 0)");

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
