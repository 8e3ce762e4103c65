using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Trees;
using Ecom.Cli.Infrastructure;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Forecasts series with known prices and promotions one period ahead: the mean of a regression for each series and of
/// one model for all, learnt again every ten periods. Both forecast the logarithm, which gives the median of the units.
/// The mean is the median times the recent ratio of sales to medians.
/// </summary>
internal sealed class PlannedEvaluation(
    string name, IReadOnlyList<PlannedSeries> series, int horizon, CancellationToken cancellation)
{
    private const string Planned = "planned";
    private const int BetweenFits = 10;
    private const int FewestBefore = 8;
    private const int Recent = 12;
    private const int Year = 52;
    private const int Judged = 20;
    private const double HalfLife = 5;

    // Weight of the model of all series; the rest is the weight of each series' own regression.
    private const double ShareOfTrees = 0.6;

    // Misses that are smaller count the same.
    private const double LeastMiss = 0.1;

    // Periods without any like them keep a little of the recent level.
    private const double WeightOfLevel = 0.2;

    // How far a plan may be from another one, strictly and loosely.
    private static readonly double[] _widths = [0.05, 0.2];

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
        var longer = series.Where(one => one.Periods.Length > FewestBefore).ToArray();
        if (!longer.Any(one => one.Periods[FewestBefore] < start) || !longer.Any(one => one.Periods[^1] >= start))
        {
            throw new SetupException($"{name}: no series has {FewestBefore} periods before the last {horizon}.");
        }

        var expectations = new PlannedExpectations(series, start - 1);
        var examples = series.SelectMany(one => Examples(one, expectations.Of(one))).ToArray();

        // Forecasts of periods that their model did not know, first those just before.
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

    // Sales over medians in the periods before one; the latest count most.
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
    private Func<Example, double> Fit(Example[] known)
    {
        TreeEnsemble Weighing(Func<Example, double> weight) => GradientBoosting.Fit(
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

    // What is known of a period before it: what was planned for it, and what came earlier.
    private IEnumerable<Example> Examples(PlannedSeries one, (double Value, double Variance)[] expected)
    {
        var logs = Array.ConvertAll(one.Units, units => Math.Log(units));
        double[] missed = [.. logs.Zip(expected, (log, said) => log - said.Value)];
        var known = one.Units.Where((_, at) => one.Periods[at] <= _last - horizon).ToArray();
        var change = known.Skip(1).Zip(known, (now, before) => Math.Abs(now - before)).DefaultIfEmpty().Average();
        for (var at = FewestBefore; at < logs.Length; at++)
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
                (float)missed[at - 1],
                (float)missed[(at - 4)..at].Average(),
            };
            foreach (var planned in one.Planned)
            {
                var (now, usual) = (planned.Values[at], planned.Values[Math.Max(0, at - Recent)..at].Average());
                var year = planned.Values[Math.Max(0, at - Year)..at];
                row.AddRange(
                [
                    (float)now, (float)(now - usual), (float)(now - planned.Values[at - 1]),
                    (float)planned.OfOthers[at], (float)(now - planned.OfOthers[at]),
                    (float)(now - year.Min()), (float)(now - year.Max()),
                    (float)(planned.OfOthers[at] - planned.OfOthers[Math.Max(0, at - Recent)..at].Average()),
                ]);
            }

            foreach (var width in _widths)
            {
                var (alike, weight) = Alike(one, logs, at, level, width);
                row.AddRange([(float)(alike - level), (float)weight]);
            }

            yield return new Example(
                one.Periods[at], one.Units[at], one.Units[at - 1], level, expected[at].Value, change, [.. row]);
        }
    }

    // What periods of such a plan brought: each of the last year counts by how near its plan was, and how late it is.
    private static (double Level, double Weight) Alike(
        PlannedSeries one, double[] logs, int at, double level, double width)
    {
        var (sum, weight) = (WeightOfLevel * level, WeightOfLevel);
        for (var before = Math.Max(0, at - Year); before < at; before++)
        {
            var distance = one.Planned.Sum(planned =>
                Math.Pow((planned.Values[before] - planned.Values[at]) / width, 2)
                + Math.Pow((planned.OfOthers[before] - planned.OfOthers[at]) / (2 * width), 2));
            var near = Math.Exp((-distance / 2) - ((double)(at - before) / Year));
            sum += near * logs[before];
            weight += near;
        }

        return (sum / weight, weight);
    }

    /// <param name="Period">The period.</param>
    /// <param name="Units">What it brought.</param>
    /// <param name="Before">What the one before brought.</param>
    /// <param name="Level">Mean logarithm of late.</param>
    /// <param name="Expected">Logarithm that the series by itself lets expect.</param>
    /// <param name="Change">Usual change from period to period.</param>
    /// <param name="Row">What the model of all series looks at.</param>
    private sealed record Example(
        int Period, double Units, double Before, double Level, double Expected, double Change, float[] Row);

    private sealed record Forecast(Example Of, double Median)
    {
        public double Mean { get; init; }
    }
}
