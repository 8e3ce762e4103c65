using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace Ecom.Forecasting;

/// <summary>Spans and instruments of this service.</summary>
internal static class Telemetry
{
    public static readonly ActivitySource Source = new("Ecom.Forecasting");

    private static readonly Meter _meter = new("Ecom.Forecasting");

    public static readonly Counter<long> Forecasts = _meter.CreateCounter<long>(
        "ecom.forecasting.forecasts", "{forecast}", "Forecasts computed. Attributes: `ecom.method`.");

    public static readonly Counter<long> Proposals = _meter.CreateCounter<long>(
        "ecom.forecasting.proposals", "{proposal}", "Reorder proposals created.");

    public static readonly Histogram<double> RunDuration = _meter.CreateHistogram<double>(
        "ecom.forecasting.run.duration", "s", "The time to forecast every product.");
}
