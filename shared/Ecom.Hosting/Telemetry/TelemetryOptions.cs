using System.ComponentModel.DataAnnotations;
using Ecom.Hosting.Settings;

namespace Ecom.Hosting.Telemetry;

/// <summary>
/// The <c>Telemetry</c> configuration section. A collector is configured with the standard OTEL_* variables.
/// </summary>
public sealed class TelemetryOptions
{
    /// <summary>Name of the section.</summary>
    public const string Section = "Telemetry";

    /// <summary>
    /// A key with the scope <c>telemetry</c>, with which the service sends traces and logs to <c>Services:Console</c>.
    /// Every installation generates it.
    /// </summary>
    public string? ConsoleKey { get; init; }

    /// <summary>
    /// The fraction of new traces to sample, from 0 to 1, without a rate limit. A caller's sampling decision always
    /// wins. If it is not set, orders, payments and a few other traces are sampled.
    /// </summary>
    [Range(0.0, 1.0)]
    public double? SampleRatio { get; init; }

    /// <summary>A request that takes this long leaves a span even if it is not sampled.</summary>
    [DurationRange("00:00:00.001", "1.00:00:00")]
    public TimeSpan SlowRequest { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>A message or job run that takes at least this long exports a span even if it was not sampled.</summary>
    [DurationRange("00:00:00.001", "1.00:00:00")]
    public TimeSpan SlowWork { get; init; } = TimeSpan.FromSeconds(5);
}
