using System.ComponentModel.DataAnnotations;

namespace Ecom.ServiceDefaults.Telemetry;

/// <summary>
/// Section <c>Telemetry</c> of the configuration. The OTLP address is the standard OTEL_EXPORTER_OTLP_ENDPOINT.
/// </summary>
public sealed class TelemetryOptions
{
    /// <summary>Name of the section.</summary>
    public const string Section = "Telemetry";

    /// <summary>
    /// Share of new traces that are kept, 0 to 1, however many that is; a caller's own decision always wins. Without
    /// it, the default, all traces of a quiet service are kept and <see cref="NewTraces.EachSecond"/> of a busy one.
    /// </summary>
    [Range(0.0, 1.0)]
    public double? SampleRatio { get; init; }

    /// <summary>A request that takes so long leaves a span, sampled or not. Default 1 second.</summary>
    [Range(typeof(TimeSpan), "00:00:00.001", "1.00:00:00")]
    public TimeSpan SlowRequest { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The same for a consumed message and a run of a job. Default 5 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.001", "1.00:00:00")]
    public TimeSpan SlowWork { get; init; } = TimeSpan.FromSeconds(5);
}
