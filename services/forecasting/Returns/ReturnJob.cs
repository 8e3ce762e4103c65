using System.Diagnostics;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Sales;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Returns;

/// <summary>Learns the return rates after each forecast run, and when refunds have changed.</summary>
internal sealed class ReturnJob(
    SalesStore sales,
    ReturnHistoryReader reader,
    ReturnEstimateStore estimates,
    IOptions<ForecastingOptions> options,
    Leases leases,
    ILogger<ReturnJob> logger) : LeasedJob("returns", options.Value.ReorderInterval, leases, logger)
{
    // Learning reads a year of sales, so further refunds wait this many times as long as it took.
    private const int PauseFactor = 100;

    private readonly Stopwatch _sinceStart = new();
    private (long Changes, long? LastRun) _learnt;
    private TimeSpan _pause;

    public override IReadOnlyList<string> Tables => ["return_state", "forecast_runs"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var version = await reader.ReadVersionAsync(cancellation);
        var isDue = version.LastRun != _learnt.LastRun || (version != _learnt && _sinceStart.Elapsed >= _pause);
        if (!isDue || version is { Changes: 0 } or { LastRun: null })
        {
            return;
        }

        _sinceStart.Restart();
        var origin = await sales.ReadLastDayAsync(cancellation);
        await estimates.ReplaceAsync(origin is { } day ? await LearnAsync(day, cancellation) : [], cancellation);
        (_learnt, _pause) = (version, PauseFactor * _sinceStart.Elapsed);
    }

    private async Task<ReturnEstimate[]> LearnAsync(DateOnly origin, CancellationToken cancellation)
    {
        var products = await reader.ReadAsync(origin, cancellation);
        var models = ReturnModel.Learn(products);
        return
        [
            .. products.Select(product => ReturnEstimate.From(product, models[product.ProductId], origin))
                .OfType<ReturnEstimate>(),
        ];
    }
}
