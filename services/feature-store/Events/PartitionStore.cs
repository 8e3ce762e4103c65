using System.Collections.Concurrent;
using System.Globalization;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.FeatureStore.Events;

/// <summary>
/// Manages the monthly partitions of <c>shop_events</c>. Each is created before its first event is written and dropped
/// when all its events have expired.
/// </summary>
internal sealed class PartitionStore(NpgsqlDataSource database, TimeProvider clock)
{
    private const string NameFormat = "yyyy_MM";

    // Another replica may drop a partition, so cached entries expire.
    private static readonly TimeSpan _cacheDuration = TimeSpan.FromMinutes(1);
    private readonly ConcurrentDictionary<DateOnly, DateTimeOffset> _known = new();

    /// <summary>Creates missing partitions on a separate connection. Call it before the writing transaction.</summary>
    public async Task EnsureAsync(IEnumerable<DateTimeOffset> times, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        bool IsKnown(DateOnly month) => _known.TryGetValue(month, out var seen) && now - seen < _cacheDuration;
        var missing = times
            .Select(time => new DateOnly(time.UtcDateTime.Year, time.UtcDateTime.Month, 1))
            .Distinct().Where(month => !IsKnown(month)).Order();
        foreach (var month in missing)
        {
            var name = month.ToString(NameFormat, CultureInfo.InvariantCulture);
            await Partitions.AddAsync(database, "shop_events", name, month, month.AddMonths(1), cancellation);
            _known[month] = now;
        }
    }

    /// <summary>Clears the cache, so that partitions are checked again before the next write.</summary>
    public void ClearCache() => _known.Clear();

    /// <summary>Returns the time of the newest event up to an instant, or null if there is none.</summary>
    public async Task<DateTimeOffset?> FindNewestAsync(DateTimeOffset until, CancellationToken cancellation)
    {
        return await database.QuerySingleAsync<DateTime?>(
            "select max(at) from shop_events where at <= @until", new { until }, cancellation);
    }

    /// <summary>Drops months that ended before an instant.</summary>
    /// <returns>Names of the tables dropped.</returns>
    public async Task<IReadOnlyList<string>> DropAsync(DateTimeOffset before, CancellationToken cancellation)
    {
        var firstKept = new DateOnly(before.UtcDateTime.Year, before.UtcDateTime.Month, 1);
        var dropped = await Partitions.DropAsync(
            database,
            "shop_events",
            suffix => DateOnly.TryParseExact(
                suffix, NameFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out var month)
                && month < firstKept,
            cancellation);
        foreach (var month in _known.Keys.Where(month => month < firstKept))
        {
            _known.TryRemove(month, out _);
        }

        return dropped;
    }
}
