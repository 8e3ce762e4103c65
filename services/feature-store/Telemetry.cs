using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace Ecom.FeatureStore;

/// <summary>Defines the feature store's spans and metrics.</summary>
internal static class Telemetry
{
    public static readonly ActivitySource Source = new("Ecom.FeatureStore");

    private static readonly Meter _meter = new("Ecom.FeatureStore");

    public static readonly Counter<long> Events = _meter.CreateCounter<long>(
        "ecom.feature_store.events",
        "{event}",
        "Events added to the history and the features. Attributes: `ecom.event.kind`.");

    public static readonly Counter<long> Rejected = _meter.CreateCounter<long>(
        "ecom.feature_store.events.refused", "{event}", "Events skipped because their customer was erased.");

    public static readonly Histogram<double> Lag = _meter.CreateHistogram<double>(
        "ecom.feature_store.lag", "s", "The time from ingestion until an event shows in the features.");

    public static readonly Counter<long> Reads = _meter.CreateCounter<long>(
        "ecom.feature_store.reads", "{entity}", "Entities whose current features were read.");
}
