using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace Ecom.Training;

/// <summary>Spans and metrics of training; each is listed in docs/reference/telemetry.md.</summary>
internal static class Telemetry
{
    public const string Name = "Ecom.Training";

    public static readonly ActivitySource Source = new(Name);

    private static readonly Meter _meter = new(Name);

    /// <summary>Runs that ended, by trainer and state.</summary>
    public static readonly Counter<long> Runs = _meter.CreateCounter<long>(
        "ecom.training.runs", "{run}", "Finished runs. Attributes: `ecom.trainer`, `ecom.training.state`.");

    /// <summary>How long runs took, by trainer.</summary>
    public static readonly Histogram<double> RunDuration = _meter.CreateHistogram<double>(
        "ecom.training.run.duration", "s", "The duration of a run. Attributes: `ecom.trainer`.");

    /// <summary>Changes of champion, by model and kind.</summary>
    public static readonly Counter<long> Promotions = _meter.CreateCounter<long>(
        "ecom.training.promotions",
        "{promotion}",
        "Changes of champion. Attributes: `ecom.model`, `kind` (promoted, rolled-back).");

    /// <summary>Data checks that failed, by model and kind.</summary>
    public static readonly Counter<long> FailedChecks = _meter.CreateCounter<long>(
        "ecom.training.data_checks.failed",
        "{check}",
        "Data checks that failed. Attributes: `ecom.model`, `kind` (the check's name).");

    /// <summary>Drift alarms, by model.</summary>
    public static readonly Counter<long> Drifts = _meter.CreateCounter<long>(
        "ecom.training.drifts", "{alarm}", "Drift alarms. Attributes: `ecom.model`.");

    /// <summary>Measurements of live quality that fell below what was expected, by model and metric.</summary>
    public static readonly Counter<long> Degradations = _meter.CreateCounter<long>(
        "ecom.training.degradations",
        "{measurement}",
        "Measurements of live quality that were worse than expected. Attributes: `ecom.model`, `ecom.metric`.");
}
