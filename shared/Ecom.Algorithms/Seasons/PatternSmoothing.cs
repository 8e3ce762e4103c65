namespace Ecom.Algorithms.Seasons;

/// <summary>Estimates the index of each day of a year. The more was sold, the sharper it is.</summary>
/// <remarks>
/// An inherited index is corrected through ever shorter periods, none of which reaches across a sudden change.
/// </remarks>
internal static class PatternSmoothing
{
    // At an edge, sales at least double or halve, with this log-likelihood against chance.
    private const double MinEdgeRatio = 2;
    private const double MinEdgeEvidence = 10;

    // A single day counts only beyond this squared deviation.
    private const double MaxChanceOfDay = 12;

    private static readonly int[] _edgeReaches = [3, 7, 21];

    // In each period, the broader index is worth a number of orders, or fewer if the periods differ widely from it.
    private static readonly (int Reach, double PriorOrders)[] _scales = [(42, 3), (14, 12), (3, 12)];

    /// <param name="days">The sales, with the units that an index of 1 expects as their exposure.</param>
    /// <param name="inherited">The index that holds where the sales say nothing.</param>
    /// <param name="dispersion">The variance per unit.</param>
    public static double[] Fit(Tally[] days, double[] inherited, double dispersion)
    {
        double[] index = [.. inherited];
        var edges = FindEdges(Accumulate(days, index), dispersion);
        foreach (var (reach, priorOrders) in _scales)
        {
            var sums = Accumulate(days, index);
            var prior = dispersion / Math.Max(1 / priorOrders, GetSpread(sums, (2 * reach) + 1, dispersion));
            foreach (var (from, to) in edges.Zip(edges.Skip(1)))
            {
                for (var at = from; at < to; at++)
                {
                    var near = GetRange(sums, Math.Max(from, at - reach), Math.Min(to, at + reach + 1));
                    index[at] *= (near.Units + prior) / (near.Exposure + prior);
                }
            }
        }

        for (var at = 0; at < days.Length; at++)
        {
            var day = days[at] with { Exposure = days[at].Exposure * index[at] };
            index[at] *= day.IsObserved && day.Deviation > MaxChanceOfDay * dispersion ? day.Rate : 1;
        }

        var mean = index.Skip(YearPattern.LeadDays).Average();
        return Array.ConvertAll(index, one => one / mean);
    }

    // Running totals of the units, and of those that an index expects.
    private static Tally[] Accumulate(Tally[] days, double[] index)
    {
        var sums = new Tally[days.Length + 1];
        for (var at = 0; at < days.Length; at++)
        {
            sums[at + 1] = sums[at].Plus(days[at] with { Exposure = days[at].Exposure * index[at] });
        }

        return sums;
    }

    private static Tally GetRange(Tally[] sums, int from, int to) =>
        sums[Math.Min(sums.Length - 1, to)].Plus(sums[Math.Max(0, from)], -1);

    // Returns the first day, the days on which sales change at once, and the end.
    private static SortedSet<int> FindEdges(Tally[] sums, double dispersion)
    {
        SortedSet<int> edges = [0, sums.Length - 1];
        var evidence = new double[sums.Length];
        foreach (var reach in _edgeReaches)
        {
            for (var at = 1; at < sums.Length - 1; at++)
            {
                var (before, after) = (GetRange(sums, at - reach, at), GetRange(sums, at, at + reach));
                var isStep = Math.Max(before.Rate, after.Rate) > MinEdgeRatio * Math.Min(before.Rate, after.Rate);
                evidence[at] = isStep && before.IsObserved && after.IsObserved ? before.Contrast(after) : 0;
            }

            for (var at = 1; at < sums.Length - 1; at++)
            {
                var around = Math.Max(0, at - reach + 1)..Math.Min(sums.Length, at + reach);
                if (evidence[at] >= MinEdgeEvidence * dispersion && evidence[at] >= evidence[around].Max())
                {
                    edges.Add(at);
                }
            }
        }

        return edges;
    }

    // The variance of the ratio between the sales of periods and what is expected of them, beyond chance.
    private static double GetSpread(Tally[] sums, int days, double dispersion)
    {
        var squares = 0.0;
        for (var end = sums.Length - 1; end >= days; end -= days)
        {
            var (units, expected) = GetRange(sums, end - days, end);
            squares += (Math.Pow(units - expected, 2) - (dispersion * units)) / (expected + dispersion);
        }

        return squares / sums[^1].Exposure;
    }
}
