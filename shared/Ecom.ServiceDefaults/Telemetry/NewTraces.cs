using System.Diagnostics;
using OpenTelemetry.Trace;

namespace Ecom.ServiceDefaults.Telemetry;

/// <summary>Samples every new trace of a quiet service, and a few per second of a busy one.</summary>
/// <remarks>
/// A trace starts with a request, a message or a job. An outgoing call outside of these is polling, so neither it nor
/// anything it calls starts a trace.
/// </remarks>
internal sealed class NewTraces(TimeProvider clock) : Sampler
{
    /// <summary>The maximum number of new traces per second, which may all come in one burst.</summary>
    public const int EachSecond = 5;

    private static readonly SamplingResult _kept = new(SamplingDecision.RecordAndSample);
    private static readonly SamplingResult _dropped = new(SamplingDecision.Drop);
    private readonly Allowance _room = new(EachSecond, clock);

    public override SamplingResult ShouldSample(in SamplingParameters samplingParameters) =>
        samplingParameters.Kind != ActivityKind.Client && _room.TryTake() ? _kept : _dropped;
}
