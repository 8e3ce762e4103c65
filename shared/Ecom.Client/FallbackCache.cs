namespace Ecom.Client;

/// <summary>A bounded, thread-safe cache of responses, used when the platform is unavailable.</summary>
internal sealed class FallbackCache(EcomClientOptions settings, TimeProvider clock)
{
    private const int RecentResponses = 256;
    private const int DefaultCount = 10;

    // Direct-mapped by request path. Entries are immutable.
    private readonly Entry?[] _last = new Entry?[settings.FallbackCacheSize];
    private readonly Entry?[] _recent = new Entry?[Math.Min(RecentResponses, settings.FallbackCacheSize)];
    private int _next = -1;

    public void Add(string path, RecommendationQuestion request, Recommendations response)
    {
        if (_last.Length == 0 || response.Items.Count == 0)
        {
            return;
        }

        var entry = new Entry(path, request, response, clock.GetTimestamp());
        Volatile.Write(ref _last[GetSlot(path)], entry);
        if (!request.HasFilter && request.Cursor is null)
        {
            Volatile.Write(ref _recent[(uint)Interlocked.Increment(ref _next) % _recent.Length], entry);
        }
    }

    /// <summary>Removes a visitor's cached responses, which may contain a product that must now be hidden.</summary>
    public void RemoveVisitor(string? customerId, string? anonymousId)
    {
        for (var at = 0; at < _last.Length; at++)
        {
            if (_last[at] is { } entry
                && (customerId is not null
                    ? entry.Request.CustomerId == customerId
                    : entry.Request.AnonymousId == anonymousId))
            {
                Volatile.Write(ref _last[at], null);
            }
        }
    }

    /// <summary>
    /// Returns the best fallback response. If there is none, returns null or, if configured, an empty response.
    /// </summary>
    public Recommendations? GetFallback(string path, RecommendationQuestion request)
    {
        if (_last.Length > 0
            && Volatile.Read(ref _last[GetSlot(path)]) is { } known
            && known.Path == path
            && IsFresh(known))
        {
            return known.Response with
            {
                Degraded = true,
                DegradedBecause = "platform_away",
                Next = null,
                Origin = AnswerOrigin.LastKnown,
                Age = clock.GetElapsedTime(known.At),
            };
        }

        // The client cannot evaluate filters, so a strict filter rules out the generic fallbacks.
        var response = request is { HasFilter: true, Strict: true }
            ? null
            : CreateResponse(request, Popular(), AnswerOrigin.Popular)
                ?? CreateResponse(request, settings.FallbackProducts.Select(id => (id, (string?)null)), AnswerOrigin.Configured);
        return response ?? (settings.ReturnEmptyWhenUnavailable ? CreateResponse(request, "none", [], AnswerOrigin.Nobody) : null);
    }

    private IEnumerable<(string Id, string? Name)> Popular() => _recent
        .Select((_, at) => Volatile.Read(ref _recent[at]))
        .OfType<Entry>()
        .Where(IsFresh)
        .SelectMany(entry => entry.Response.Items)
        .GroupBy(item => item.ProductId)
        .OrderByDescending(group => group.Count())
        .ThenBy(group => group.Key, StringComparer.Ordinal)
        .Select(group => (group.Key, group.First().Name));

    private static Recommendations? CreateResponse(
        RecommendationQuestion request, IEnumerable<(string Id, string? Name)> products, AnswerOrigin origin)
    {
        var items = products
            .Where(product => product.Id != request.ProductId
                && !request.Cart.Contains(product.Id)
                && !request.Exclude.Contains(product.Id))
            .Take(request.Count ?? DefaultCount)
            .Select((product, at) => new Recommendation
            {
                Position = at + 1,
                ProductId = product.Id,
                Name = product.Name,
                Score = 0,
                Source = "popular",
                Reason = new RecommendationReason { Code = "popular", Text = "Popular right now" },
            })
            .ToArray();
        return items.Length == 0 ? null : CreateResponse(request, "popular", items, origin) with
        {
            Filtered = request.HasFilter ? "relaxed" : null,
        };
    }

    private static Recommendations CreateResponse(
        RecommendationQuestion request, string source, Recommendation[] items, AnswerOrigin origin) => new()
        {
            RecommendationId = "",
            Placement = request.Placement,
            Source = source,
            Items = items,
            Degraded = true,
            DegradedBecause = "platform_away",
            Filtered = request.HasFilter ? "empty" : null,
            Origin = origin,
        };

    private bool IsFresh(Entry entry) => clock.GetElapsedTime(entry.At) < settings.FallbackCacheDuration;

    private int GetSlot(string path) =>
        (int)((uint)string.GetHashCode(path, StringComparison.Ordinal) % (uint)_last.Length);

    private sealed record Entry(string Path, RecommendationQuestion Request, Recommendations Response, long At);
}
