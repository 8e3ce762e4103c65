using System.Globalization;

namespace Ecom.Features;

/// <summary>Turns the partial aggregates of a window into a value.</summary>
internal static class FeatureReader
{
    /// <returns>
    /// The number or text, and the time of the newest contributing event. The time is null if no event contributed.
    /// </returns>
    public static (double? Number, string? Text, long? EventMs) Read(
        PartialAggregate partial, FeatureDefinition definition, TimeSpan window, long atMs) =>
        definition.Aggregation switch
        {
            Aggregation.Count => Total(partial.Counts, definition, window, atMs),
            Aggregation.Sum => Total(partial.Sums, definition, window, atMs),
            Aggregation.Mean => Mean(partial, definition, window, atMs),
            Aggregation.Max => Extreme(partial, definition, window, atMs) is ({ } max, var newest)
                ? (max / (double)definition.Divisor, null, newest)
                : default,
            Aggregation.Min => Extreme(partial, definition, window, atMs) is ({ } min, var newest)
                ? (~min / (double)definition.Divisor, null, newest)
                : default,
            Aggregation.TimeSinceFirst => Extreme(partial, definition, window, atMs) is ({ } first, _) && ~first <= atMs
                ? ((atMs - ~first) / 1000.0, null, ~first)
                : default,
            Aggregation.TimeSinceLast => partial.NewestMs is { } last && IsWithin(last, window, atMs)
                ? ((atMs - last) / 1000.0, null, last)
                : default,
            Aggregation.Distinct => Distinct(partial, definition, window, atMs),
            Aggregation.FirstSeen => partial.Members.Count == 0
                ? default
                : (partial.Members.Count, null, Aggregator.Mirror(partial.Members.Values.Min())),
            _ => Last(partial, definition, window, atMs),
        };

    private static (double?, string?, long?) Total(
        TileMap<long> tiles, FeatureDefinition definition, TimeSpan window, long atMs)
    {
        var range = PartialAggregate.Within(tiles, definition, window, atMs);
        return range.Indexes.IsEmpty
            ? default
            : (
                Total(range.Values) / (double)definition.Divisor,
                null,
                range.Indexes[^1] * Tiles.LengthMs(definition.GetLevel(window)));
    }

    private static (double?, string?, long?) Mean(
        PartialAggregate partial, FeatureDefinition definition, TimeSpan window, long atMs)
    {
        var count = Total(PartialAggregate.Within(partial.Counts, definition, window, atMs).Values);
        var (sum, _, newest) = Total(partial.Sums, definition, window, atMs);
        return newest is null ? default : (sum / count, null, newest);
    }

    private static long Total(ReadOnlySpan<long> values)
    {
        long total = 0;
        foreach (var value in values)
        {
            total += value;
        }

        return total;
    }

    // Returns the extreme value and the start of the newest tile.
    private static (long?, long) Extreme(
        PartialAggregate partial, FeatureDefinition definition, TimeSpan window, long atMs)
    {
        var range = PartialAggregate.Within(partial.Extremes, definition, window, atMs);
        if (range.Indexes.IsEmpty)
        {
            return default;
        }

        var extreme = range.Values[0];
        foreach (var value in range.Values)
        {
            extreme = Math.Max(extreme, value);
        }

        return (extreme, range.Indexes[^1] * Tiles.LengthMs(definition.GetLevel(window)));
    }

    private static bool IsWithin(long seenMs, TimeSpan window, long atMs) =>
        seenMs <= atMs && seenMs >= atMs - (long)window.TotalMilliseconds;

    private static (double?, string?, long?) Distinct(
        PartialAggregate partial, FeatureDefinition definition, TimeSpan window, long atMs)
    {
        var since = atMs - (long)window.TotalMilliseconds;
        var count = 0;
        long? newest = null;
        foreach (var seenMs in partial.Members.Values)
        {
            if (seenMs >= since && seenMs <= atMs)
            {
                count++;
                newest = Math.Max(newest ?? 0, seenMs);
            }
        }

        var shown = Math.Min(count, definition.MaxMembers ?? FeatureSet.MemberCap);
        return newest is null ? default : (shown / (double)definition.Divisor, null, newest);
    }

    /// <summary>Returns the distinct count of the window that ends with an event, including that event.</summary>
    public static double DistinctWith(PartialAggregate? partial, Feature feature, ShopEvent shopEvent)
    {
        var definition = feature.Definition;
        var member = shopEvent.Text(definition.Of!.Value);
        var since = shopEvent.AtMs - (long)feature.Window.TotalMilliseconds;
        var (count, isNew) = (0, member is not null);
        if (partial is not null)
        {
            foreach (var (other, seenMs) in partial.Members)
            {
                if (seenMs >= since && seenMs <= shopEvent.AtMs)
                {
                    count++;
                    isNew = isNew && other != member;
                }
            }
        }

        return Math.Min(count + (isNew ? 1 : 0), definition.MaxMembers ?? FeatureSet.MemberCap)
            / (double)definition.Divisor;
    }

    private static (double?, string?, long?) Last(
        PartialAggregate partial, FeatureDefinition definition, TimeSpan window, long atMs)
    {
        if (partial.Newest is not { } last || !IsWithin(last.AtMs, window, atMs))
        {
            return default;
        }

        return definition.Type == FeatureType.Text
            ? (null, last.Text, last.AtMs)
            : (long.Parse(last.Text!, CultureInfo.InvariantCulture) / (double)definition.Divisor, null, last.AtMs);
    }
}
