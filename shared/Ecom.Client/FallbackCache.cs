using Ecom.Api.Recommendation;

namespace Ecom.Client;

/// <summary>A bounded, thread-safe cache of responses, used when the platform is unavailable.</summary>
internal sealed class FallbackCache(EcomClientOptions settings, TimeProvider clock)
{
    private const int RecentResponses = 256;
    private const int DefaultCount = 10;

    private static readonly RecommendationReason _popular = new() { Code = "popular", Text = "Popular right now" };

    // Direct-mapped by request path, because a full MemoryCache refuses the newest entry. Entries are immutable.
    private readonly Entry?[] _last = new Entry?[settings.FallbackCacheSize];
    private readonly Entry?[] _recent = new Entry?[Math.Min(RecentResponses, settings.FallbackCacheSize)];
    private int _next = -1;

    public void Add(string path, RecommendationQuestion request, Recommendations response)
    {
        if (_last.Length == 0 || response is { Items.Count: 0, ControlGroup: false })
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

        // Other products would be wrong under a filter or the heading of these lists, which can be empty anyway.
        if (request.Placement is "recently-viewed" or "buy-again" or "new-arrivals"
            || request is { HasFilter: true, Strict: null, Filter: null or "" })
        {
            return CreateResponse(request, "none", [], AnswerOrigin.Nobody);
        }

        // The client cannot evaluate filters, so a strict filter or an expression rules out the generic fallbacks.
        var configured = settings.FallbackProducts.Select(id =>
            new Recommendation { Position = 0, ProductId = id, Score = 0, Source = "popular", Reason = _popular });
        var response = request is { HasFilter: true, Strict: true } or { Filter.Length: > 0 }
            ? null
            : CreateResponse(request, Popular(request.Language), AnswerOrigin.Popular)
                ?? CreateResponse(request, configured, AnswerOrigin.Configured);
        return response
            ?? (settings.ReturnEmptyWhenUnavailable ? CreateResponse(request, "none", [], AnswerOrigin.Nobody) : null);
    }

    /// <summary>Returns the fallbacks of a batch without repeats. A request without one gets the error.</summary>
    public List<Recommendations> GetFallbacks(IEnumerable<RecommendationQuestion> requests, PlacementError error)
    {
        var (responses, shown) = (new List<Recommendations>(), new HashSet<string>());
        foreach (var request in requests)
        {
            var response = GetFallback(request.ToPath(), request with { Exclude = [.. request.Exclude, .. shown] })
                ?? (CreateResponse(request, "none", [], AnswerOrigin.Nobody) with { Error = error });
            var items = response.Items.Where(item => shown.Add(item.Group ?? item.ProductId));
            responses.Add(response with { Items = [.. items.Select((item, at) => item with { Position = at + 1 })] });
        }

        return responses;
    }

    private IEnumerable<Recommendation> Popular(string? language) => _recent
        .Select((_, at) => Volatile.Read(ref _recent[at]))
        .OfType<Entry>()
        .Where(entry => IsFresh(entry) && entry.Request.Language == language)
        .SelectMany(entry => entry.Response.Items)
        .GroupBy(item => item.Group ?? item.ProductId)
        .OrderByDescending(group => group.Count())
        .ThenBy(group => group.Key, StringComparer.Ordinal)
        .Select(group => group.First());

    private static Recommendations? CreateResponse(
        RecommendationQuestion request, IEnumerable<Recommendation> products, AnswerOrigin origin)
    {
        HashSet<string?> excluded = [request.ProductId, .. request.Cart, .. request.Exclude];
        var items = products
            .Where(item => !excluded.Contains(item.ProductId) && !excluded.Contains(item.Group ?? item.ProductId))
            .Take(request.Count ?? DefaultCount)
            .Select((item, at) => item with { Position = at + 1, Score = 0, Source = "popular", Reason = _popular })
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
