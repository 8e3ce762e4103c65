using System.Collections.Concurrent;
using System.Globalization;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.FeatureStore.Storage;

/// <summary>
/// The monthly partitions of <c>shop_events</c>: made before their first event is written, dropped when all are old.
/// </summary>
internal sealed class Months(NpgsqlDataSource database, TimeProvider clock)
{
    private const string NameFormat = "yyyy_MM";

    // Another replica may drop a month: what is known is looked up again from time to time.
    private static readonly TimeSpan _trusted = TimeSpan.FromMinutes(1);
    private readonly ConcurrentDictionary<DateOnly, DateTimeOffset> _known = new();

    /// <summary>Makes what is missing, on a connection of its own. Call it before the writing transaction.</summary>
    public async Task EnsureAsync(IEnumerable<DateTimeOffset> times, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        bool IsKnown(DateOnly month) => _known.TryGetValue(month, out var seen) && now - seen < _trusted;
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

    /// <summary>Looks up all months again before the next events are written.</summary>
    public void Forget() => _known.Clear();

    /// <summary>Time of the newest event until an instant; null if there is none.</summary>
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
