using System.Diagnostics;
using Microsoft.Extensions.Options;

namespace Ecom.ServiceDefaults.Telemetry;

/// <summary>Keeps the one span of a request, message or job that was not sampled, if it failed or was slow.</summary>
/// <remarks>
/// Such work has an activity all the same, which gives its log lines their trace id. It is marked as recorded as it
/// ends, and so exported like any other. Listeners are called in the order in which they were made: this one must be
/// made before OpenTelemetry's, as an instrumentation is.
/// </remarks>
internal sealed class LateSpans : IDisposable
{
    /// <summary>Most failed ones a second, and most slow ones: in an outage all are one or the other.</summary>
    public const int EachSecond = 50;

    private readonly TelemetryOptions _options;
    private readonly Allowance _failed;
    private readonly Allowance _slow;
    private readonly ActivityListener _listener;

    public LateSpans(IOptions<TelemetryOptions> options, TimeProvider clock)
    {
        _options = options.Value;
        (_failed, _slow) = (new Allowance(EachSecond, clock), new Allowance(EachSecond, clock));
        _listener = new ActivityListener
        {
            ShouldListenTo = source =>
                source.Name == "MassTransit" || source.Name.StartsWith("Ecom.", StringComparison.Ordinal),
            ActivityStopped = OnStopped,
        };
        ActivitySource.AddActivityListener(_listener);
    }

    /// <summary>Marks an ending span that was not sampled as recorded, if it failed or was slow.</summary>
    /// <returns>Whether it did.</returns>
    public bool TryKeep(Activity span, bool failed, TimeSpan duration)
    {
        var slow = duration >= (span.Kind == ActivityKind.Server ? _options.SlowRequest : _options.SlowWork);
        if (!(failed ? _failed.TryTake() : slow && _slow.TryTake()))
        {
            return false;
        }

        span.IsAllDataRequested = true;
        span.ActivityTraceFlags |= ActivityTraceFlags.Recorded;
        span.SetTag("ecom.kept", failed ? "failed" : "slow");
        return true;
    }

    public void Dispose() => _listener.Dispose();

    private void OnStopped(Activity span)
    {
        if (span is { Recorded: false, Parent: null, Kind: ActivityKind.Consumer or ActivityKind.Internal })
        {
            TryKeep(span, span.Status == ActivityStatusCode.Error, span.Duration);
        }
    }
}
