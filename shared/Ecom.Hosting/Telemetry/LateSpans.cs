using System.Diagnostics;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Telemetry;

/// <summary>Exports the root span of an unsampled request, message or job if it failed or was slow.</summary>
/// <remarks>
/// Unsampled work still has an activity, which gives its log lines a trace id. That activity is marked as recorded when
/// it ends and is then exported like any other. Listeners are called in creation order, so this one must be created
/// before OpenTelemetry's, as instrumentations are.
/// </remarks>
internal sealed class LateSpans : IDisposable
{
    /// <summary>
    /// The maximum number of failed spans per second, and separately of slow spans. In an outage every span is one or
    /// the other.
    /// </summary>
    public const int MaxPerSecond = 50;

    private readonly TelemetryOptions _options;
    private readonly RateBudget _failed;
    private readonly RateBudget _slow;
    private readonly ActivityListener _listener;

    public LateSpans(IOptions<TelemetryOptions> options, TimeProvider clock)
    {
        _options = options.Value;
        (_failed, _slow) = (new RateBudget(MaxPerSecond, clock), new RateBudget(MaxPerSecond, clock));
        _listener = new ActivityListener
        {
            ShouldListenTo = source =>
                source.Name == "MassTransit" || source.Name.StartsWith("Ecom.", StringComparison.Ordinal),
            ActivityStopped = OnStopped,
        };
        ActivitySource.AddActivityListener(_listener);
    }

    /// <summary>Marks an ending span that was not sampled as recorded, if it failed or was slow.</summary>
    /// <returns>True if the span was marked.</returns>
    public bool TryKeep(Activity span, bool failed, TimeSpan duration)
    {
        if (!(failed ? _failed.TryTake() : IsSlow(span, duration) && _slow.TryTake()))
        {
            return false;
        }

        Record(span, failed ? "failed" : "slow");
        return true;
    }

    public bool IsSlow(Activity span, TimeSpan duration) =>
        duration >= (span.Kind == ActivityKind.Server ? _options.SlowRequest : _options.SlowWork);

    /// <summary>Marks a span that was not sampled as recorded. The spans that start after this are sampled.</summary>
    public static void Record(Activity span, string reason)
    {
        span.IsAllDataRequested = true;
        span.ActivityTraceFlags |= ActivityTraceFlags.Recorded;
        span.SetTag("ecom.kept", reason);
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
