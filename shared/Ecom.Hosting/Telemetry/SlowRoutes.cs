using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;

namespace Ecom.Hosting.Telemetry;

/// <summary>Chooses the requests that are traced in full because an earlier request to their route was slow.</summary>
/// <remarks>The slow request itself has no spans for its steps, because nobody knew that it would be slow.</remarks>
internal sealed class SlowRoutes(TimeProvider clock)
{
    /// <summary>The number of requests that are traced after a slow one.</summary>
    public const int Following = 5;

    /// <summary>The maximum number of such traces per route. On an overloaded machine, every request is slow.</summary>
    public const int MaxPerHour = 30;

    private readonly ConcurrentDictionary<Endpoint, Route> _routes = [];

    public void Add(Endpoint slow) => Volatile.Write(
        ref _routes.GetOrAdd(slow, _ => new Route(new RateBudget(MaxPerHour, clock, 3_600))).Remaining, Following);

    /// <summary>Returns whether a request that begins now is to be traced.</summary>
    public bool TryTake(Endpoint endpoint) =>
        _routes.TryGetValue(endpoint, out var route)
        && route.Remaining > 0 && Interlocked.Decrement(ref route.Remaining) >= 0 && route.Budget.TryTake();

    private sealed record Route(RateBudget Budget)
    {
        public int Remaining;
    }
}
