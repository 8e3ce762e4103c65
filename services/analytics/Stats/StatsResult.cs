namespace Ecom.Analytics.Stats;

/// <summary>The totals of a selection and, in no particular order, its groups that have data.</summary>
internal sealed record StatsResult(StatsGroup Totals, IReadOnlyList<StatsGroup> Groups);

/// <summary>The figures of one interval and one value of a dimension.</summary>
/// <param name="Start">The start of the interval within the period, with the offset of the shop's time zone.</param>
/// <param name="Key">The value of the dimension. It is empty if the figures are not split by one.</param>
/// <param name="Values">The figures of the period.</param>
/// <param name="Previous">The figures of the comparison period.</param>
internal sealed record StatsGroup(DateTimeOffset Start, string Key, Figures Values, Figures Previous)
{
    public DateOnly Day => DateOnly.FromDateTime(Start.DateTime);
}

/// <summary>The selected metrics of one group. The default value has the figures of a group without data.</summary>
internal readonly struct Figures(Dictionary<string, long[]>? sums, int group)
{
    /// <inheritdoc cref="Metric.Compute"/>
    public decimal? this[Metric metric] => metric.Compute(GetSum);

    /// <summary>Returns a count or an amount, or zero if it is undefined.</summary>
    public long Get(Metric metric) => metric.SumColumn is { } column ? GetSum(column) : (long)(this[metric] ?? 0);

    private long GetSum(string column) => sums?[column] is { } values && group < values.Length ? values[group] : 0;
}
