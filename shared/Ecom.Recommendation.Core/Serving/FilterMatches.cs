using System.Collections.Concurrent;
using System.Diagnostics;
using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Serving;

/// <summary>Finds the groups that match a filter, for requests whose lists contain too few of them.</summary>
/// <remarks>
/// Results are cached. In a large catalogue, an outdated one is served while it is refreshed in the background. That
/// can only delay a new match, because retrieval checks every candidate again.
/// </remarks>
internal sealed class FilterMatches(Catalogue catalogue)
{
    private const int MaxFilters = 1_000;
    private const int MaxGroups = 1_000;
    private const int MaxInlineRefreshProducts = 5_000;

    private static readonly TimeSpan _minAge = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _maxAge = TimeSpan.FromSeconds(30);

    // Concurrent requests for one filter share its scan.
    private readonly ConcurrentDictionary<string, Lazy<Entry>> _entries = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<string> _oldestFirst = [];
    private int _isRefreshing;

    /// <summary>Returns the groups with a matching variant on sale, the most popular first.</summary>
    public Product[] Get(ProductFilter filter, DateTimeOffset now)
    {
        if (filter.Error is not null)
        {
            return [];
        }

        var (key, fresh) = (filter.GetKey(), new Lazy<Entry>(() => Scan(filter, now)));
        var cached = _entries.GetOrAdd(key, fresh);
        if (cached == fresh)
        {
            _oldestFirst.Enqueue(key);
            if (_oldestFirst.Count > MaxFilters && _oldestFirst.TryDequeue(out var oldest))
            {
                _entries.TryRemove(oldest, out _);
            }

            return fresh.Value.Groups;
        }

        var entry = cached.Value;
        var age = Stopwatch.GetElapsedTime(entry.ScannedAt);
        var hasChanged = entry.Version != catalogue.Version || now.UtcTicks >= entry.NextReleaseTicks;
        if (catalogue.Sent.Length <= MaxInlineRefreshProducts
            ? hasChanged || age > _minAge
            : hasChanged && age > _maxAge)
        {
            _entries.TryUpdate(key, fresh, cached);
            return _entries.GetValueOrDefault(key, fresh).Value.Groups;
        }

        if (age > (hasChanged ? _minAge : _maxAge) && Interlocked.Exchange(ref _isRefreshing, 1) == 0)
        {
            _ = Task.Run(() => _entries.TryUpdate(key, new Lazy<Entry>(fresh.Value), cached))
                .ContinueWith(_ => Volatile.Write(ref _isRefreshing, 0), TaskScheduler.Default);
        }

        return entry.Groups;
    }

    // It reads the groups by popularity, so that it can stop when it has enough.
    private Entry Scan(ProductFilter filter, DateTimeOffset now)
    {
        var (version, ranked, required) = (catalogue.Version, catalogue.Ranked, filter.GetRequiredTerms());
        var nextRelease = long.MaxValue;
        Predicate<Product> matches = Matches;
        Product[] groups = [.. ranked.Where(product => product.Group == product)
            .Concat(catalogue.Groups.Where(one => one.Rank is var at && (at >= ranked.Length || ranked[at] != one)))
            .Where(group => TermBits.MayMatch(group.Terms, required))
            .Where(group => group.Variants is { Length: > 0 } all ? Array.Exists(all, matches) : matches(group))
            .Take(MaxGroups)];
        return new Entry(groups, version, nextRelease, Stopwatch.GetTimestamp());

        bool Matches(Product product)
        {
            var facts = product.Facts;
            nextRelease = facts.FromTicks > now.UtcTicks ? Math.Min(nextRelease, facts.FromTicks) : nextRelease;
            return facts.CanBeShownAt(now) && filter.Matches(facts);
        }
    }

    private sealed record Entry(Product[] Groups, int Version, long NextReleaseTicks, long ScannedAt);
}
