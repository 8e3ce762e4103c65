using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace Ecom.Profiling;

/// <summary>The spans and metrics of the profiling service.</summary>
internal static class Telemetry
{
    public static readonly ActivitySource Source = new("Ecom.Profiling");

    private static readonly Meter _meter = new("Ecom.Profiling");

    private static readonly Counter<long> _destinationChanges = _meter.CreateCounter<long>(
        "ecom.profiling.destinations.changes",
        "{contact}",
        "Changes exchanged with destinations. Attributes: `ecom.profiling.result` (added, removed, updated, "
        + "erased, withdrawn).");

    public static readonly Gauge<long> FailingDestinations = _meter.CreateGauge<long>(
        "ecom.profiling.destinations.failing",
        "{destination}",
        "Destinations that fail, have a rejected key, or are paused with pending erasures. Aggregate it with "
        + "`max`.");

    public static readonly Counter<long> Profiles = _meter.CreateCounter<long>(
        "ecom.profiling.profiles", "{profile}", "Profiles updated.");

    public static readonly Counter<long> WebhookAttempts = _meter.CreateCounter<long>(
        "ecom.profiling.webhooks.attempts",
        "{attempt}",
        "Attempts to deliver a webhook. Attributes: `ecom.profiling.result` (delivered, retry, dead).");

    public static readonly Histogram<double> MineDuration = _meter.CreateHistogram<double>(
        "ecom.profiling.mine.duration", "s", "The time to mine the association rules.");

    public static void CountDestinationChanges(string result, int count) =>
        _destinationChanges.Add(count, new KeyValuePair<string, object?>("ecom.profiling.result", result));
}
