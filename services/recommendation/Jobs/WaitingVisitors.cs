using System.Collections.Concurrent;
using System.Diagnostics;

namespace Ecom.Recommendation.Jobs;

/// <summary>Visitors who wait for a new list, each once, and since when. Bounded and thread-safe.</summary>
internal sealed class WaitingVisitors
{
    private const int MostWaiting = 50_000;

    private readonly ConcurrentDictionary<string, long> _waiting = new(StringComparer.Ordinal);

    public int Count => _waiting.Count;

    /// <summary>Lets visitors wait from now on, unless they do already or there is no room.</summary>
    public void Add(IEnumerable<string> touched)
    {
        var now = Stopwatch.GetTimestamp();
        foreach (var visitor in touched)
        {
            if (_waiting.Count >= MostWaiting)
            {
                Telemetry.ReactionsDropped.Add(1);
                continue;
            }

            _waiting.TryAdd(visitor, now);
        }
    }

    /// <summary>Takes some out, each with the timestamp since which they waited.</summary>
    public Dictionary<string, long> Take(int most)
    {
        var taken = new Dictionary<string, long>(most, StringComparer.Ordinal);
        foreach (var (visitor, _) in _waiting)
        {
            if (_waiting.TryRemove(visitor, out var since))
            {
                taken[visitor] = since;
            }

            if (taken.Count == most)
            {
                break;
            }
        }

        return taken;
    }
}
