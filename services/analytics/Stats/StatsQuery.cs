using Ecom.Analytics.Stats.Blocks;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Stats;

/// <summary>Computes one selection. It needs a repeatable-read transaction.</summary>
internal sealed class StatsQuery(NpgsqlConnection connection, StatsSelection selection, TimeAxis axis)
{
    // The hours of every time zone start at a multiple of this.
    private const int QuarterHourSeconds = 900;

    private readonly GroupIndex _groups = new(selection);
    private readonly BlockColumn _time = new(BlockSource.Time);
    private readonly int[] _intervals = new int[BlockColumn.MaxRows];

    public async Task<StatsResult> RunAsync(SegmentCache segments, CancellationToken cancellation)
    {
        var lookups = new LookupReader(selection, _groups);
        await lookups.LoadAsync(connection, segments, cancellation);
        await connection.ExecuteAsync($"select {Planner.OnePlan}", null, cancellation);
        var values = await SumAsync(null, lookups, cancellation);
        var previous = selection.Comparison is { } earlier ? await SumAsync(earlier, lookups, cancellation) : null;
        return new StatsResult(Create((0, "", GroupIndex.Totals)), [.. _groups.Groups.Select(Create)]);

        StatsGroup Create((int Interval, string Key, int Number) group) =>
            new(axis.Starts[group.Interval], group.Key, new(values, group.Number), new(previous, group.Number));
    }

    private async Task<Dictionary<string, long[]>> SumAsync(
        Comparison? comparison, LookupReader lookups, CancellationToken cancellation)
    {
        var sales = selection.Dimensions.Any(Dimension.OfProducts.Contains) ? BlockSource.Lines : BlockSource.Sales;
        List<(string Column, long[] Sums)> sums = [];
        foreach (var source in selection.Metrics.Select(one => one.IsOfVisits ? BlockSource.Visits : sales).Distinct())
        {
            var aggregator = new Aggregator(source, selection, _groups, lookups);
            await ScanAsync(source, comparison, aggregator, cancellation);
            sums.AddRange(aggregator.Sums);
        }

        return sums.ToDictionary();
    }

    private async Task ScanAsync(
        BlockSource source, Comparison? comparison, Aggregator aggregator, CancellationToken cancellation)
    {
        var period = comparison?.Period ?? selection.Period;
        var isHourly = selection.Interval == Interval.Hour;
        var until = period.Until?.ToUnixTimeSeconds() ?? long.MaxValue;
        Dictionary<long, int> hours = [];

        // The time of each row is read only on the days that need it.
        var firstTimedDay = isHourly ? period.From : period.Until is null ? period.To.AddDays(1) : period.To;
        if (firstTimedDay > period.From)
        {
            await new BlockReader(connection, source, aggregator.Columns, Add)
                .ReadAsync(period.From, firstTimedDay.AddDays(-1), cancellation);
        }

        if (firstTimedDay <= period.To)
        {
            await new BlockReader(connection, source, [.. aggregator.Columns, _time], Add)
                .ReadAsync(firstTimedDay, period.To, cancellation);
        }

        void Add(DateOnly day, int count)
        {
            var intervals = _intervals.AsSpan(0, count);
            intervals.Fill(axis.Find(day, comparison));
            for (var row = 0; day >= firstTimedDay && row < count; row++)
            {
                var time = _time.Values[row];
                intervals[row] = time >= until ? GroupIndex.Excluded
                    : isHourly ? FindHour(time - (time % QuarterHourSeconds))
                    : intervals[row];
            }

            aggregator.Add(intervals);
        }

        int FindHour(long time) => hours.TryGetValue(time, out var hour)
            ? hour
            : hours[time] = axis.Find(DateTimeOffset.FromUnixTimeSeconds(time), comparison);
    }
}
