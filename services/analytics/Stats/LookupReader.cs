using System.Runtime.CompilerServices;
using Ecom.Analytics.Stats.Blocks;
using Npgsql;

namespace Ecom.Analytics.Stats;

/// <summary>
/// Translates the values in blocks to the codes of a <see cref="GroupIndex"/>. It reads the catalogue and the segments
/// for each report, so their changes apply to past sales at once.
/// </summary>
internal sealed class LookupReader(StatsSelection selection, GroupIndex groups)
{
    private readonly Dimension[] _attributes =
        [.. selection.Dimensions.Intersect(Dimension.OfProducts).Except([Dimension.Product])];

    private readonly Dictionary<string, int> _products = [];
    private (CodeMap Customers, int[] Codes)[] _buckets = [];
    private int _erased;
    private int _noSegment;

    public async Task LoadAsync(NpgsqlConnection connection, SegmentCache segments, CancellationToken cancellation)
    {
        if (_attributes.Length > 0)
        {
            await LoadProductsAsync(connection, cancellation);
        }

        if (selection.Dimensions.Contains(Dimension.Segment))
        {
            (_noSegment, _erased) = (GetSegmentCode(""), GetSegmentCode(Dimension.ErasedSegment));
            _buckets = Array.ConvertAll(
                await segments.ReadAsync(connection, cancellation),
                bucket => (bucket.Customers, Array.ConvertAll(bucket.Segments, GetSegmentCode)));
        }

        int GetSegmentCode(string segment) => groups.GetCode(Dimension.Segment, segment);
    }

    /// <summary>Replaces the hashes of customers with the codes of their segments.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void TranslateCustomers(Span<long> values)
    {
        // This loop has no unpredictable branch, so its cache misses overlap.
        foreach (var hash in values)
        {
            _buckets[hash & SegmentCache.BucketMask].Customers.Prefetch(hash);
        }

        foreach (ref var value in values)
        {
            var (customers, codes) = _buckets[value & SegmentCache.BucketMask];
            value = customers.TryGet(value, out var segment) ? codes[segment]
                : value == BlockSource.Erased ? _erased
                : _noSegment;
        }
    }

    public int GetCode(Dimension dimension, string value)
    {
        var code = 0;
        if (dimension == Dimension.Product && !_products.TryGetValue(value, out code))
        {
            code = _attributes.Aggregate(0, (all, by) => all | groups.GetCode(by, by == Dimension.Group ? value : ""));
        }

        return code == GroupIndex.Excluded ? code : code | groups.GetCode(dimension, value);
    }

    private async Task LoadProductsAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand(
            $"select product_id, {string.Join(", ", _attributes.Select(by => by.Column))} from products", connection);
        await using var reader = await command.ExecuteReaderAsync(cancellation);
        var known = Array.ConvertAll(_attributes, _ => new Dictionary<string, int>());
        while (await reader.ReadAsync(cancellation))
        {
            var code = 0;
            for (var at = 0; at < _attributes.Length && code != GroupIndex.Excluded; at++)
            {
                var value = reader.GetString(at + 1);
                code |= known[at].TryGetValue(value, out var found)
                    ? found
                    : known[at][value] = groups.GetCode(_attributes[at], value);
            }

            _products[reader.GetString(0)] = code;
        }
    }
}
