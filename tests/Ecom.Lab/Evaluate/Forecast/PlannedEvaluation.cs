using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Trees;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Forecasts series with known prices and promotions one period ahead, as a weighted mean of a per-series regression
/// and a global model that is refitted every ten periods. Both forecast the logarithm, which gives the median of the
/// units. The mean is the median times the recent ratio of sales to medians.
/// </summary>
internal sealed class PlannedEvaluation(
    string name, IReadOnlyList<PlannedSeries> series, int horizon, CancellationToken cancellation)
{
    private const string Planned = "planned";
    private const int BetweenFits = 10;
    private const int Judged = 20;
    private const double HalfLife = 5;

    // Weight of the model of all series; the rest is the weight of each series' own regression.
    private const double ShareOfTrees = 0.6;

    // Smaller errors are clamped to this value.
    private const double LeastMiss = 0.1;

    private static readonly GradientBoostingOptions _options = new()
    {
        Trees = 100,
        LearningRate = 0.07,
        Leaves = 31,
        Depth = 10,
        LeastRows = 30,
        Rows = 0.8,
        Columns = 0.7,
        Models = 3,
    };

    private readonly int _last = series.Max(one => one.Periods[^1]);

    public EvaluationResult Run()
    {
        var meter = new Meter();
        var start = _last - horizon + 1;
        const int FewestBefore = PlannedExample.FewestBefore;
        var longer = series.Where(one => one.Periods.Length > FewestBefore).ToArray();
        if (!longer.Any(one => one.Periods[FewestBefore] < start) || !longer.Any(one => one.Periods[^1] >= start))
        {
            throw new SetupException($"{name}: no series has {FewestBefore} periods before the last {horizon}.");
        }

        var expectations = new PlannedExpectations(series, start - 1);
        var examples = series.SelectMany(one => PlannedExample.Of(one, expectations.Of(one), start - 1)).ToArray();

        // Out-of-sample forecasts, starting with the periods just before the test window.
        var made = new List<Forecast>();
        for (var first = start - Judged; first <= _last; first += first < start ? Judged : BetweenFits)
        {
            var next = first + (first < start ? Judged : BetweenFits);
            if (examples.Where(one => one.Period < first).ToArray() is { Length: > 0 } known)
            {
                var model = Fit(known);
                made.AddRange(examples.Where(one => one.Period >= first && one.Period < next)
                    .Select(one => new Forecast(one, Math.Exp(model(one)))));
            }
        }

        var missed = Enumerable.Range(start, horizon).ToDictionary(
            period => period, period => MissedBefore(made, period));
        var outcomes = made.Where(one => one.Of.Period >= start)
            .Select(one => one with { Mean = missed[one.Of.Period] * one.Median }).ToList();

        return new EvaluationResult(
            $"{name}: {series.Count:N0} series, one period ahead, {outcomes.Count:N0} forecasts",
            Planned,
            [
                Measure("last value", outcomes, one => one.Of.Before, one => one.Of.Before, 0, 0),
                Measure(Planned, outcomes, one => one.Median, one => one.Mean, meter.WallSeconds, meter.CpuSeconds),
            ])
        {
            Use = "where prices and promotions are known",
        };
    }

    // Returns the ratio of sales to forecast medians before a period, with more weight on recent periods.
    private static double MissedBefore(IEnumerable<Forecast> made, int period)
    {
        var (sold, said) = (0.0, 0.0);
        foreach (var one in made.Where(one => one.Of.Period < period && one.Of.Period >= period - Judged))
        {
            var weight = Math.Pow(0.5, (period - one.Of.Period) / HalfLife);
            (sold, said) = (sold + (weight * one.Of.Units), said + (weight * one.Median));
        }

        return said > 0 ? sold / said : 1;
    }

    // Weights by expected units turn errors of the logarithm into errors of units. Trees minimise squares; a second fit
    // with weights by the errors of the first makes it a median.
    private Func<PlannedExample, double> Fit(PlannedExample[] known)
    {
        TreeEnsemble Weighing(Func<PlannedExample, double> weight) => GradientBoosting.Fit(
            known.SelectMany(one => one.Row).ToArray(),
            known[0].Row.Length,
            [.. known.Select(one => (float)(Math.Log(one.Units) - one.Level))],
            _options,
            [.. known.Select(one => (float)weight(one))],
            cancellation);

        var first = Weighing(one => Math.Exp(one.Expected));
        var trees = Weighing(one =>
        {
            var expected = one.Level + first.Margin(one.Row);
            return Math.Exp(expected) / Math.Max(LeastMiss, Math.Abs(Math.Log(one.Units) - expected));
        });
        return one => (ShareOfTrees * (one.Level + trees.Margin(one.Row))) + ((1 - ShareOfTrees) * one.Expected);
    }

    private static EvaluatedModel Measure(
        string model,
        List<Forecast> outcomes,
        Func<Forecast, double> median,
        Func<Forecast, double> mean,
        double wall,
        double cpu)
    {
        var sold = outcomes.Sum(one => one.Of.Units);
        return new EvaluatedModel(
            model,
            new Dictionary<string, double>
            {
                ["wape"] = outcomes.Sum(one => Math.Abs(median(one) - one.Of.Units)) / sold,
                ["mase"] = outcomes.Where(one => one.Of.Change > 0)
                    .Average(one => Math.Abs(median(one) - one.Of.Units) / one.Of.Change),
                ["bias of the mean"] = (outcomes.Sum(mean) / sold) - 1,
            },
            wall,
            cpu,
            0);
    }

    private sealed record Forecast(PlannedExample Of, double Median)
    {
        public double Mean { get; init; }
    }
}
