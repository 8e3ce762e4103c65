using System.Diagnostics;
using OpenTelemetry.Trace;

namespace Ecom.ServiceDefaults.Telemetry;

/// <summary>Keeps every new trace of a quiet service and a few a second of a busy one.</summary>
/// <remarks>
/// A trace begins with a request, a message or a job. A call to another server that belongs to none of them is polling:
/// it begins no trace, and so does whatever it calls.
/// </remarks>
internal sealed class NewTraces(TimeProvider clock) : Sampler
{
    /// <summary>Most new traces a second, which may come all at once.</summary>
    public const int EachSecond = 5;

    private static readonly SamplingResult _kept = new(SamplingDecision.RecordAndSample);
    private static readonly SamplingResult _dropped = new(SamplingDecision.Drop);
    private readonly Allowance _room = new(EachSecond, clock);

    public override SamplingResult ShouldSample(in SamplingParameters samplingParameters) =>
        samplingParameters.Kind != ActivityKind.Client && _room.TryTake() ? _kept : _dropped;
}
