using System.Diagnostics.Metrics;
using Ecom.Hosting.Jobs;
using Microsoft.Extensions.Logging;

namespace Ecom.Messaging;

/// <summary>
/// Counts the messages in the outbox and reports them as metrics. Counting 200,000 rows takes 20 ms and does not
/// read their bodies.
/// </summary>
public sealed class OutboxMonitor(Outbox outbox, ILogger<OutboxMonitor> logger)
    : PollingCache("the outbox", TimeSpan.FromSeconds(1), logger)
{
    private static readonly Meter _meter = new("Ecom.Messaging");

    private static readonly Gauge<long> _backlog = _meter.CreateGauge<long>(
        "ecom.outbox.backlog", "{message}", "Messages waiting in the outbox.");

    private static readonly Gauge<double> _oldestAge = _meter.CreateGauge<double>(
        "ecom.outbox.oldest_age",
        "s",
        "The age of the oldest message in the outbox, in seconds. An import counts only while it does not move.");

    private long _rows;

    /// <inheritdoc />
    public override IReadOnlyList<string> Tables => ["outbox"];

    /// <summary>The number of pending messages at the last successful poll, or 0 before the first.</summary>
    public long Rows => Volatile.Read(ref _rows);

    /// <inheritdoc />
    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var backlog = await outbox.ReadBacklogAsync(cancellation);
        Volatile.Write(ref _rows, backlog.Rows);
        _backlog.Record(backlog.Rows);
        _oldestAge.Record(backlog.OverdueSeconds);
        if (backlog.Rows > 0)
        {
            // The rows may have been left by a replica that died.
            outbox.WakeRelay();
        }
    }
}
