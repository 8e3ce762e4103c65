using System.Collections.Immutable;
using System.Diagnostics.Metrics;
using Ecom.Hosting;
using Ecom.Hosting.Jobs;
using Microsoft.Extensions.Logging;

namespace Ecom.Messaging.Failures;

/// <summary>Caches the number of parked messages per queue for health checks and metrics.</summary>
internal sealed class ParkedCounts : PollingCache
{
    private readonly ParkedMessages _parked;
    private readonly Meter _meter = new("Ecom.Messaging");
    private volatile ImmutableDictionary<string, long> _byQueue;

    public ParkedCounts(
        ParkedMessages parked, Subscriptions consumers, ServiceIdentity identity, ILogger<ParkedCounts> logger)
        : base("the parked messages", TimeSpan.FromSeconds(2), logger)
    {
        _parked = parked;
        _byQueue = consumers.GetNames(identity.Name).ToImmutableDictionary(queue => queue, _ => 0L);
        _meter.CreateObservableGauge(
            "ecom.errors.parked", Measure, "{message}", "Parked messages. Attributes: `messaging.destination.name`.");
    }

    public override IReadOnlyList<string> Tables => ["parked_messages"];

    // The database's own check reports that it is unavailable.
    public override string? Failure => null;

    public long Total => _byQueue.Values.Sum();

    public async Task ReloadAsync(CancellationToken cancellation)
    {
        var counts = await _parked.CountAsync(new ParkedFilter(null, null, ParkedMessage.Parked), cancellation);
        var byQueue = counts.GroupBy(count => count.Queue).ToDictionary(
            queue => queue.Key, queue => queue.Sum(count => count.Messages));

        // A queue whose last message was handled reports 0 instead of disappearing.
        _byQueue = _byQueue.Keys.Union(byQueue.Keys).ToImmutableDictionary(
            queue => queue, queue => byQueue.GetValueOrDefault(queue));
    }

    public override void Dispose()
    {
        base.Dispose();
        _meter.Dispose();
    }

    protected override Task RefreshAsync(CancellationToken cancellation) => ReloadAsync(cancellation);

    private IEnumerable<Measurement<long>> Measure() => _byQueue.Select(queue => new Measurement<long>(
        queue.Value, new KeyValuePair<string, object?>("messaging.destination.name", queue.Key)));
}
