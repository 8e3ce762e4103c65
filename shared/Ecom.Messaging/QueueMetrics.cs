using System.Diagnostics.Metrics;

namespace Ecom.Messaging;

/// <summary>Reports the queue lengths that <see cref="QueueCheck"/> read last, so a scrape calls no server.</summary>
internal sealed class QueueMetrics
{
    private volatile Dictionary<string, long> _lengths = [];

    public QueueMetrics(ConsumerQueues queues, InFlightMessages held, IMeterFactory meters)
    {
        var meter = meters.Create("Ecom.Messaging");
        meter.CreateObservableGauge(
            "ecom.queue.messages",
            () => _lengths.Select(queue => Measure(queue.Key, queue.Value)),
            "{message}",
            "Messages that wait in a queue or retry queue. A page counts as one, and prefetched messages don't "
            + "count. Attributes: `messaging.destination.name`.");
        meter.CreateObservableGauge(
            "ecom.queue.in_flight",
            () => queues.Names.Select(queue => Measure(queue, held.Count(queue))),
            "{message}",
            "Messages that this replica is handling, including each message of a page. Attributes: "
            + "`messaging.destination.name`.");
    }

    /// <summary>Replaces all lengths. A queue that could not be read has no value, instead of an old one.</summary>
    public void Update(Dictionary<string, long> lengths) => _lengths = lengths;

    private static Measurement<long> Measure(string queue, long messages) =>
        new(messages, new KeyValuePair<string, object?>("messaging.destination.name", queue));
}
