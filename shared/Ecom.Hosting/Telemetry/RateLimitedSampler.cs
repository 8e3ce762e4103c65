using System.Diagnostics;
using OpenTelemetry.Trace;

namespace Ecom.Hosting.Telemetry;

/// <summary>Samples a few new traces as examples. <see cref="SalesTraces"/> adds orders and payments.</summary>
/// <remarks>
/// A trace starts with a request, a message or a job. An outgoing call outside of these is polling, so neither it nor
/// anything it calls starts a trace.
/// </remarks>
internal sealed class RateLimitedSampler(TimeProvider clock) : Sampler
{
    /// <summary>The maximum number of new traces per hour, separately for requests, messages and jobs.</summary>
    public const int MaxPerHour = 10;

    private const int Hour = 3_600;

    private static readonly SamplingResult _sampled = new(SamplingDecision.RecordAndSample);
    private static readonly SamplingResult _dropped = new(SamplingDecision.Drop);
    private readonly Dictionary<ActivityKind, RateBudget> _budgets = Enum.GetValues<ActivityKind>()
        .Except([ActivityKind.Client]).ToDictionary(kind => kind, _ => new RateBudget(MaxPerHour, clock, Hour));

    public override SamplingResult ShouldSample(in SamplingParameters samplingParameters) =>
        _budgets.TryGetValue(samplingParameters.Kind, out var budget) && budget.TryTake() ? _sampled : _dropped;
}
