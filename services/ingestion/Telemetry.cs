using System.Diagnostics.Metrics;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion;

/// <summary>Records the ingestion service's metrics.</summary>
internal static class IngestionTelemetry
{
    private static readonly Meter _meter = new("Ecom.Ingestion");

    private static readonly Counter<long> _events = _meter.CreateCounter<long>(
        "ecom.ingestion.events",
        "{event}",
        "Events received. Attributes: `ecom.outcome` (accepted, duplicate, rejected), `ecom.reason`.");

    private static readonly Histogram<long> _groupEvents = _meter.CreateHistogram<long>(
        "ecom.ingestion.group.events", "{event}", "Events in one transaction.");

    private static readonly Histogram<long> _groupRequests = _meter.CreateHistogram<long>(
        "ecom.ingestion.group.requests", "{request}", "Requests that shared one transaction.");

    private static readonly Histogram<double> _commit = _meter.CreateHistogram<double>(
        "ecom.ingestion.commit.duration", "s", "The time to write one transaction.");

    public static void Received(IReadOnlyList<EventOutcome> outcomes)
    {
        foreach (var outcome in outcomes.GroupBy(one => (one.Status, one.Rejection?.Reason)))
        {
            _events.Add(
                outcome.Count(),
                new KeyValuePair<string, object?>("ecom.outcome", outcome.Key.Status.ToString().ToLowerInvariant()),
                new KeyValuePair<string, object?>("ecom.reason", outcome.Key.Reason));
        }
    }

    public static void GroupWritten(int requests, int events, TimeSpan duration)
    {
        _groupRequests.Record(requests);
        _groupEvents.Record(events);
        _commit.Record(duration.TotalSeconds);
    }
}
