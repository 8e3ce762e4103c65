using System.Diagnostics;

namespace Ecom.Hosting.Telemetry;

/// <summary>
/// Adds work that is done once for a batch of requests or messages to the traces of its sampled members.
/// </summary>
public static class GroupSpan
{
    // OpenTelemetry's default limit for exported links.
    private const int MaxLinks = 128;
    private static readonly ActivitySource _source = new("Ecom.Messaging");

    /// <summary>
    /// Makes the first sampled member's trace current, or clears the current trace if there is none. If other members
    /// are sampled too, starts a span in that trace with links to and from them.
    /// </summary>
    /// <param name="members">The members of the batch.</param>
    /// <param name="getSpan">Returns the span that is waiting for a member. Several members may share one.</param>
    /// <returns>The span, to be disposed when the work is done; null if there is nothing to link.</returns>
    public static Activity? Start<T>(IReadOnlyList<T> members, Func<T, Activity?> getSpan)
    {
        Activity? first = null;
        HashSet<Activity>? others = null;
        for (var at = 0; at < members.Count && others is not { Count: MaxLinks }; at++)
        {
            if (getSpan(members[at]) is { Recorded: true, IsStopped: false } waiting && waiting != (first ??= waiting))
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
