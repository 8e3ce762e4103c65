using System.Runtime.CompilerServices;
using Ecom.Analytics.Stats.Blocks;

namespace Ecom.Analytics.Stats;

/// <summary>Adds up the blocks of one source and one period by group.</summary>
internal sealed class Aggregator
{
    private readonly GroupIndex _groups;
    private readonly LookupReader _lookups;
    private readonly BlockColumn[] _dimensions;
    private readonly BlockColumn[] _measures;
    private readonly BlockColumn? _sale;
    private readonly long[][] _sums;
    private readonly long[][] _countedSales;
    private readonly int[] _keys = new int[BlockColumn.MaxRows];
    private readonly (int Row, int Group)[] _selected = new (int, int)[BlockColumn.MaxRows];

    public Aggregator(BlockSource source, StatsSelection selection, GroupIndex groups, LookupReader lookups)
    {
        (_groups, _lookups) = (groups, lookups);
        _dimensions = [.. selection.Dimensions.Select(BlockSource.GetColumn).Distinct()
            .Select(name => new BlockColumn(name, value => lookups.GetCode(Dimension.Parse(name), value)))];
        _measures = [.. selection.Metrics.SelectMany(metric => metric.Columns).Intersect(source.Columns)
            .Select(name => new BlockColumn(name))];
        _sale = source == BlockSource.Lines && _measures.Any(CountsSales) ? new BlockColumn(BlockSource.Sale) : null;
        _sums = [.. _measures.Select(_ => Array.Empty<long>())];
        _countedSales = [.. _sums];
    }

    /// <summary>The columns to fill before each call of <see cref="Add"/>.</summary>
    public BlockColumn[] Columns =>
        _sale is null ? [.. _dimensions, .. _measures] : [.. _dimensions, .. _measures, _sale];

    /// <summary>The sums of each column, by group number.</summary>
    public IEnumerable<(string Column, long[] Sums)> Sums => _measures.Select(measure => measure.Name).Zip(_sums);

    /// <summary>Adds a block, given the interval of each row. A negative interval excludes the row.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(ReadOnlySpan<int> intervals)
    {
        var keys = FindKeys(intervals.Length);
        var count = 0;
        for (var row = 0; row < keys.Length; row++)
        {
            // This avoids a branch, which the processor could not predict.
            _selected[count].Row = row;
            count += (keys[row] | intervals[row]) >= 0 ? 1 : 0;
        }

        var rows = _selected.AsSpan(0, count);
        foreach (ref var selected in rows)
        {
            selected.Group = _groups.GetGroup(intervals[selected.Row], keys[selected.Row]);
        }

        for (var at = 0; at < _measures.Length; at++)
        {
            if (_sale is not null && CountsSales(_measures[at]))
            {
                SumOncePerSale(rows, _measures[at].Values, Grow(ref _sums[at]), Grow(ref _countedSales[at]));
            }
            else
            {
                Sum(rows, _measures[at].Values, Grow(ref _sums[at]));
            }
        }
    }

    private static bool CountsSales(BlockColumn column) => Metric.CountsOrders(column.Name);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Sum(Span<(int Row, int Group)> rows, long[] values, long[] sums)
    {
        var total = 0L;
        foreach (var (row, group) in rows)
        {
            sums[group] += values[row];
            total += values[row];
        }

        sums[GroupIndex.Totals] += total;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void SumOncePerSale(Span<(int Row, int Group)> rows, long[] values, long[] sums, long[] counted)
    {
        var sales = _sale!.Values;
        foreach (var (row, group) in rows)
        {
            var (sale, value) = (sales[row], values[row]);
            sums[group] += value * (counted[group] != sale ? 1 : 0);
            sums[GroupIndex.Totals] += value * (counted[GroupIndex.Totals] != sale ? 1 : 0);
            counted[group] = counted[GroupIndex.Totals] = sale;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Span<int> FindKeys(int count)
    {
        var keys = _keys.AsSpan(0, count);
        keys.Clear();
        foreach (var column in _dimensions)
        {
            var codes = column.Values.AsSpan(0, count);
            if (column.Name == BlockSource.Customer)
            {
                _lookups.TranslateCustomers(codes);
            }

            for (var row = 0; row < keys.Length; row++)
            {
                keys[row] |= (int)codes[row];
            }
        }

        return keys;
    }

    private long[] Grow(ref long[] byGroup)
    {
        if (byGroup.Length < _groups.Count)
        {
            Array.Resize(ref byGroup, Math.Min(2 * _groups.Count, GroupIndex.MaxGroups + 1));
        }

        return byGroup;
    }
}
