using System.Diagnostics;

namespace Ecom.ServiceDefaults.Telemetry;

/// <summary>Shows work that is done once for several requests or messages in the traces of those recorded.</summary>
public static class GroupSpan
{
    // What OpenTelemetry exports by default.
    private const int MostLinks = 128;
    private static readonly ActivitySource _source = new("Ecom.Messaging");

    /// <summary>
    /// Makes the trace of the first recorded member the current one, or none. If others are recorded too, starts a span
    /// there which links to them, as they do to it.
    /// </summary>
    /// <param name="members">The group.</param>
    /// <param name="spanOf">The span that waits for a member; several may have the same.</param>
    /// <returns>The span, to be disposed when the work is done; null if there is nothing to link.</returns>
    public static Activity? Start<T>(IReadOnlyList<T> members, Func<T, Activity?> spanOf)
    {
        ArgumentNullException.ThrowIfNull(members);
        ArgumentNullException.ThrowIfNull(spanOf);
        Activity? first = null;
        HashSet<Activity>? others = null;
        for (var at = 0; at < members.Count && others is not { Count: MostLinks }; at++)
        {
            if (spanOf(members[at]) is { Recorded: true, IsStopped: false } waiting && waiting != (first ??= waiting))
            {
                (others ??= []).Add(waiting);
            }
        }

        Activity.Current = first;
        if (others is null || _source.StartActivity("write group") is not { } span)
        {
            return null;
        }

        span.SetTag("ecom.group.size", members.Count);
        foreach (var other in others)
        {
            span.AddLink(new ActivityLink(other.Context));
            other.AddLink(new ActivityLink(span.Context));
        }

        return span;
    }
}
