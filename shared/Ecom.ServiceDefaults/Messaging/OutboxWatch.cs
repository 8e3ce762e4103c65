using System.Diagnostics.Metrics;
using Ecom.ServiceDefaults.Jobs;
using Microsoft.Extensions.Logging;

namespace Ecom.ServiceDefaults.Messaging;

/// <summary>
/// Looks each second how many messages wait in the outbox, and shows it as metrics. A look counts the rows: 20 ms for
/// 200,000 of them, whose bodies it does not touch.
/// </summary>
public sealed class OutboxWatch(Outbox outbox, ILogger<OutboxWatch> logger)
    : Follower("the outbox", TimeSpan.FromSeconds(1), logger)
{
    private static readonly Meter _meter = new("Ecom.Messaging");

    private static readonly Gauge<long> _backlog = _meter.CreateGauge<long>(
        "ecom.outbox.backlog", "{message}", "Messages that wait in the outbox.");

    private static readonly Gauge<double> _oldestAge = _meter.CreateGauge<double>(
        "ecom.outbox.oldest_age", "s", "Age of the oldest message in the outbox.");

    private long _rows;

    /// <summary>Messages that waited at the last look that succeeded; 0 before the first.</summary>
    public long Rows => Volatile.Read(ref _rows);

    /// <inheritdoc />
    protected override async Task FollowAsync(CancellationToken cancellation)
    {
        var backlog = await outbox.ReadBacklogAsync(cancellation);
        Volatile.Write(ref _rows, backlog.Rows);
        _backlog.Record(backlog.Rows);
        _oldestAge.Record(backlog.OldestSeconds);
        if (backlog.Rows > 0)
        {
            // They may be those of a replica that died.
            outbox.WakeRelay();
        }
    }
}
