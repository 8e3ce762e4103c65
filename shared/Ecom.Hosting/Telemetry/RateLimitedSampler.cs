using System.Diagnostics;
using OpenTelemetry.Trace;

namespace Ecom.Hosting.Telemetry;

/// <summary>Samples every new trace of a quiet service, and a few per second of a busy one.</summary>
/// <remarks>
/// A trace starts with a request, a message or a job. An outgoing call outside of these is polling, so neither it nor
/// anything it calls starts a trace.
/// </remarks>
internal sealed class RateLimitedSampler(TimeProvider clock) : Sampler
{
    /// <summary>The maximum number of new traces per second, which may all come in one burst.</summary>
    public const int MaxPerSecond = 5;

    private static readonly SamplingResult _sampled = new(SamplingDecision.RecordAndSample);
    private static readonly SamplingResult _dropped = new(SamplingDecision.Drop);
    private readonly RateBudget _budget = new(MaxPerSecond, clock);

    public override SamplingResult ShouldSample(in SamplingParameters samplingParameters) =>
        samplingParameters.Kind != ActivityKind.Client && _budget.TryTake() ? _sampled : _dropped;
}
