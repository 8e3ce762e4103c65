using Ecom.Analytics.Replay;
using Ecom.Contracts.Sales;
using Ecom.Shops;
using Ecom.Storage.Jobs;

namespace Ecom.Analytics.Alerts;

/// <summary>Raises at most one alert a day, when orders are far below those of the same weekdays.</summary>
internal sealed class DropJob(
    AlertStore alerts, LogFillStore fill, Shop shop, TimeProvider clock, Leases leases, ILogger<DropJob> logger)
    : LeasedJob("sales-drop", _interval, leases, logger)
{
    private static readonly TimeSpan _interval = TimeSpan.FromMinutes(10);

    // After a longer gap, another replica may have seen the orders recover.
    private static readonly TimeSpan _maxGap = TimeSpan.FromMinutes(35);

    private DateTimeOffset? _suspectedAt;

    protected override TimeSpan IdleInterval => TimeSpan.Zero;

    internal async Task CheckAsync(CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var drop = await fill.IsFillingAsync(cancellation) ? null : await DetectAsync(now, cancellation);

        // A second check must confirm the drop, because orders may still be queued after a restart.
        if (drop is null || _suspectedAt is not { } since || shop.GetDay(since) != drop.Day || now - since > _maxGap)
        {
            _suspectedAt = drop?.DetectedAt;
        }
        else if (now - since >= _interval / 2)
        {
            await alerts.AddAsync(drop, cancellation);
        }
    }

    protected override Task RunAsync(CancellationToken cancellation) => CheckAsync(cancellation);

    private async Task<SalesDropDetected?> DetectAsync(DateTimeOffset now, CancellationToken cancellation)
    {
        var (today, earlier) = await alerts.CountOrdersAsync(now, cancellation);
        if (DropDetector.Detect(today.Orders, [.. earlier.Select(day => day.Orders)]) is not { } expected)
        {
            return null;
        }

        return new SalesDropDetected
        {
            Day = shop.GetDay(now),
            Orders = today.Orders,
            ExpectedOrders = (long)Math.Round(expected),
            Sales = today.Sales,
            ExpectedSales = (long)Math.Round(expected * earlier.Sum(day => day.Sales) / earlier.Sum(day => day.Orders)),
            Currency = shop.BaseCurrency,
            DetectedAt = now,
        };
    }
}
