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
    private const int BiasWindow = 20;
    private const double HalfLife = 5;

    // Weight of the model of all series; the rest is the weight of each series' own regression.
    private const double ShareOfTrees = 0.6;

    // Smaller errors are clamped to this value.
    private const double MinError = 0.1;

    private static readonly GradientBoostingOptions _options = new()
    {
        Trees = 100,
        LearningRate = 0.07,
        Leaves = 31,
        Depth = 10,
        MinLeafRows = 30,
        Rows = 0.8,
        Columns = 0.7,
        Models = 3,
    };

    private readonly int _last = series.Max(one => one.Periods[^1]);

    public EvaluationResult Run()
    {
        var meter = new Meter();
        var start = _last - horizon + 1;
        const int MinHistory = PlannedExample.MinHistory;
        var longer = series.Where(one => one.Periods.Length > MinHistory).ToArray();
        if (!longer.Any(one => one.Periods[MinHistory] < start) || !longer.Any(one => one.Periods[^1] >= start))
        {
            throw new SetupException($"{name}: no series has {MinHistory} periods before the last {horizon}.");
        }

        var expectations = new PlannedExpectations(series, start - 1);
        var examples = series
            .SelectMany(one => PlannedExample.CreateAll(one, expectations.Predict(one), start - 1))
            .ToArray();

        // Out-of-sample forecasts, starting with the periods just before the test window.
        var made = new List<Forecast>();
        for (var first = start - BiasWindow; first <= _last; first += first < start ? BiasWindow : BetweenFits)
        {
            var next = first + (first < start ? BiasWindow : BetweenFits);
            if (examples.Where(one => one.Period < first).ToArray() is { Length: > 0 } known)
            {
                var model = Fit(known);
                made.AddRange(examples.Where(one => one.Period >= first && one.Period < next)
                    .Select(one => new Forecast(one, Math.Exp(model(one)))));
            }
        }

        var bias = Enumerable.Range(start, horizon).ToDictionary(
            period => period, period => RecentBias(made, period));
        var outcomes = made.Where(one => one.Example.Period >= start)
            .Select(one => one with { Mean = bias[one.Example.Period] * one.Median }).ToList();

        return new EvaluationResult(
            $"{name}: {series.Count:N0} series, one period ahead, {outcomes.Count:N0} forecasts",
            Planned,
            [
                Measure("last value", outcomes, one => one.Example.Before, one => one.Example.Before, 0, 0),
                Measure(Planned, outcomes, one => one.Median, one => one.Mean, meter.WallSeconds, meter.CpuSeconds),
            ])
        {
            Use = "where prices and promotions are known",
        };
    }

    // Returns the ratio of sales to forecast medians before a period, with more weight on recent periods.
    private static double RecentBias(IEnumerable<Forecast> made, int period)
    {
        var (sold, predicted) = (0.0, 0.0);
        foreach (var one in made.Where(one => one.Example.Period < period && one.Example.Period >= period - BiasWindow))
        {
            var weight = Math.Pow(0.5, (period - one.Example.Period) / HalfLife);
            (sold, predicted) = (sold + (weight * one.Example.Units), predicted + (weight * one.Median));
        }

        return predicted > 0 ? sold / predicted : 1;
    }

    // Weights by expected units turn errors of the logarithm into errors of units. Trees minimise squares; a second fit
    // with weights by the errors of the first makes it a median.
    private Func<PlannedExample, double> Fit(PlannedExample[] known)
    {
        TreeEnsemble FitWeighted(Func<PlannedExample, double> weight) => GradientBoosting.Fit(
            known.SelectMany(one => one.Row).ToArray(),
            known[0].Row.Length,
            [.. known.Select(one => (float)(Math.Log(one.Units) - one.Level))],
            _options,
            [.. known.Select(one => (float)weight(one))],
            cancellation);

        var first = FitWeighted(one => Math.Exp(one.Expected));
        var trees = FitWeighted(one =>
        {
            var expected = one.Level + first.Margin(one.Row);
            return Math.Exp(expected) / Math.Max(MinError, Math.Abs(Math.Log(one.Units) - expected));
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
        var sold = outcomes.Sum(one => one.Example.Units);
        return new EvaluatedModel(
            model,
            new Dictionary<string, double>
            {
                ["wape"] = outcomes.Sum(one => Math.Abs(median(one) - one.Example.Units)) / sold,
                ["mase"] = outcomes.Where(one => one.Example.Change > 0)
                    .Average(one => Math.Abs(median(one) - one.Example.Units) / one.Example.Change),
                ["bias of the mean"] = (outcomes.Sum(mean) / sold) - 1,
            },
            wall,
            cpu,
            0);
    }

    private sealed record Forecast(PlannedExample Example, double Median)
    {
        public double Mean { get; init; }
    }
}
