namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Forecasts series with known plans by one regression for each, which starts with the effects that all of them have in
/// common. Only those effects are estimated on all known periods; the rest of a forecast uses earlier periods only.
/// </summary>
internal sealed class PlannedView
{
    // The variance of effects between series, relative to the noise, for planned values and for their interaction
    // terms.
    private const double CurvedDifferences = 0.03;
    private const double StraightDifferences = 0.3;
    private const double DifferencesOfProducts = 0.005;

    private readonly bool _isCurved;
    private readonly double[] _means;
    private readonly double[] _effects;
    private readonly double[] _priorVariances;

    /// <param name="all">The series.</param>
    /// <param name="last">Last period that is known.</param>
    /// <param name="isCurved">
    /// Whether to include quadratic terms. Common effects are then estimated with a level for each period, and series
    /// differ less.
    /// </param>
    public PlannedView(IReadOnlyList<PlannedSeries> all, int last, bool isCurved)
    {
        _isCurved = isCurved;
        var known = all.Index().SelectMany(one => Enumerable.Range(0, one.Item.Periods.Length)
            .Where(at => one.Item.Periods[at] <= last).Select(at => (one.Index, one.Item, At: at))).ToArray();
        _means = ColumnMeans([.. known.Select(one => one.Item.GetPlan(one.At))]);
        PlannedObservation[] observations =
        [
            .. known.Select(one => new PlannedObservation(
                one.Index,
                isCurved ? one.Item.Periods[one.At] : 0,
                Regressors(one.Item, one.At),
                Math.Log(one.Item.Units[one.At]))),
        ];
        _effects = PlanEffects.Fit(observations);
        _priorVariances = VariancesWithin(observations);
        for (var column = 0; column < _priorVariances.Length; column++)
        {
            var differences = column >= _means.Length ? DifferencesOfProducts
                : isCurved ? CurvedDifferences
                : StraightDifferences;
            _priorVariances[column] = differences / Math.Max(_priorVariances[column], 1e-6);
        }
    }

    /// <summary>Forecasts the log units of each period of a series, with the variance.</summary>
    /// <param name="one">The series.</param>
    /// <param name="ahead">The number of periods ahead. That many initial forecasts are 0.</param>
    public (double Value, double Variance)[] Predict(PlannedSeries one, int ahead = 1)
    {
        var expected = new (double, double)[one.Units.Length];
        var regression = new PlannedRegression(_effects, _priorVariances);
        for (var at = 0; at + ahead < expected.Length; at++)
        {
            var since = at == 0 ? 0 : one.Periods[at] - one.Periods[at - 1];
            regression.Observe(Regressors(one, at), Math.Log(one.Units[at]), since);
            expected[at + ahead] = regression.Predict(
                Regressors(one, at + ahead), one.Periods[at + ahead] - one.Periods[at]);
        }

        return expected;
    }

    // Returns the centred planned values and, for the quadratic model, the pairwise products of the series' own values.
    private double[] Regressors(PlannedSeries one, int at)
    {
        double[] plan = [.. one.GetPlan(at).Zip(_means, (value, usual) => value - usual)];
        var own = plan.AsSpan(0, one.Planned.Count);
        var regressors = new List<double>(plan);
        for (var column = 0; _isCurved && column < own.Length; column++)
        {
            for (var other = column; other < own.Length; other++)
            {
                regressors.Add(own[column] * own[other]);
            }
        }

        return [.. regressors];
    }

    private static double[] ColumnMeans(double[][] rows) =>
        [.. rows[0].Select((_, column) => rows.Average(row => row[column]))];

    private static double[] VariancesWithin(PlannedObservation[] observations)
    {
        var variances = new double[observations[0].Planned.Length];
        foreach (var series in observations.GroupBy(one => one.Series))
        {
            double[][] rows = [.. series.Select(one => one.Planned)];
            var means = ColumnMeans(rows);
            for (var column = 0; column < means.Length; column++)
            {
                variances[column] += rows.Sum(row => Math.Pow(row[column] - means[column], 2)) / observations.Length;
            }
        }

        return variances;
    }
}
