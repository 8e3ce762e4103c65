namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>A period of a series as a training or test example, with the information available before it.</summary>
/// <param name="Period">The period.</param>
/// <param name="Units">The units sold in the period.</param>
/// <param name="Before">The units sold in the previous period.</param>
/// <param name="Level">The recent mean of log units.</param>
/// <param name="Expected">The log units predicted by the series' own regression.</param>
/// <param name="Change">The mean absolute change between periods.</param>
/// <param name="Row">The features for the global model.</param>
internal sealed record PlannedExample(
    int Period, double Units, double Before, double Level, double Expected, double Change, float[] Row)
{
    /// <summary>The minimum number of periods before the first example of a series.</summary>
    public const int MinHistory = 8;

    private const int Recent = 12;
    private const int Year = 52;

    // The weight of the recent level, which dominates when there are no similar periods.
    private const double WeightOfLevel = 0.2;

    // The narrow and wide kernel widths for comparing plans.
    private static readonly double[] _widths = [0.05, 0.2];

    // The features of a period use only its own plan and earlier data.
    public static IEnumerable<PlannedExample> CreateAll(
        PlannedSeries one, (double Value, double Variance)[] expected, int lastKnown)
    {
        var logs = Array.ConvertAll(one.Units, units => Math.Log(units));
        double[] residuals = [.. logs.Zip(expected, (log, predicted) => log - predicted.Value)];
        var known = one.Units.Where((_, at) => one.Periods[at] <= lastKnown).ToArray();
        var change = known.Skip(1).Zip(known, (now, before) => Math.Abs(now - before)).DefaultIfEmpty().Average();
        for (var at = MinHistory; at < logs.Length; at++)
        {
            var past = logs[Math.Max(0, at - Recent)..at];
            var level = past.Average();
            var row = new List<float>
            {
                (float)level,
                (float)(past[^1] - level),
                (float)(past.TakeLast(4).Average() - level),
                (float)Math.Sqrt(past.Average(value => (value - level) * (value - level))),
                (float)(logs[Math.Max(0, at - (2 * Recent))..at].Average() - level),
                one.Periods[at] - one.Periods[at - 1],
                one.Periods[at] % Year,
                (float)(expected[at].Value - level),
                (float)Math.Sqrt(expected[at].Variance),
                (float)residuals[at - 1],
                (float)residuals[(at - 4)..at].Average(),
            };
            AddPlans(row, one, at);
            foreach (var width in _widths)
            {
                var (alike, weight) = SimilarPeriods(one, logs, at, level, width);
                row.AddRange([(float)(alike - level), (float)weight]);
            }

            yield return new PlannedExample(
                one.Periods[at], one.Units[at], one.Units[at - 1], level, expected[at].Value, change, [.. row]);
        }
    }

    // Compares each planned value with its own history and with the other series.
    private static void AddPlans(List<float> row, PlannedSeries one, int at)
    {
        foreach (var planned in one.Planned)
        {
            var (now, usual) = (planned.Values[at], planned.Values[Math.Max(0, at - Recent)..at].Average());
            var year = planned.Values[Math.Max(0, at - Year)..at];
            row.AddRange(
            [
                (float)now, (float)(now - usual), (float)(now - planned.Values[at - 1]),
                (float)planned.GroupMeans[at], (float)(now - planned.GroupMeans[at]),
                (float)(now - year.Min()), (float)(now - year.Max()),
                (float)(planned.GroupMeans[at] - planned.GroupMeans[Math.Max(0, at - Recent)..at].Average()),
            ]);
        }
    }

    // Returns the mean log units of periods with similar plans in the last year, weighted by similarity and recency.
    private static (double Level, double Weight) SimilarPeriods(
        PlannedSeries one, double[] logs, int at, double level, double width)
    {
        var (sum, weight) = (WeightOfLevel * level, WeightOfLevel);
        for (var before = Math.Max(0, at - Year); before < at; before++)
        {
            var distance = one.Planned.Sum(planned =>
                Math.Pow((planned.Values[before] - planned.Values[at]) / width, 2)
                + Math.Pow((planned.GroupMeans[before] - planned.GroupMeans[at]) / (2 * width), 2));
            var near = Math.Exp((-distance / 2) - ((double)(at - before) / Year));
            sum += near * logs[before];
            weight += near;
        }

        return (sum / weight, weight);
    }
}
