using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Evaluates mostly-zero series by their quantiles, since always forecasting zero would minimise the absolute error.
/// Only series of full length are used, because those with gaps are shorter.
/// </summary>
internal sealed class SlowEvaluation(string name, IReadOnlyList<HeldOutSeries> all)
{
    private const string Slow = "slow-demand";
    private static readonly double[] _levels = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9];

    private readonly HeldOutSeries[] _series = Complete(all);

    /// <summary>Returns whether more than half of the periods have no sales.</summary>
    public static bool Suits(IReadOnlyList<HeldOutSeries> series) =>
        2 * series.Sum(one => one.History.Count(value => value == 0)) > series.Sum(one => one.History.Length);

    public static HeldOutSeries[] Complete(IReadOnlyList<HeldOutSeries> series)
    {
        var longest = series.Max(one => one.History.Length);
        return [.. series.Where(one => one.History.Length == longest)];
    }

    /// <param name="methods">Names of those to run; null for all.</param>
    public EvaluationResult Run(string[]? methods) => new(
        $"{name}: {_series.Length:N0} complete series, mostly zero",
        Slow,
        ForecastMethods.Run(
            methods,
            [
                ("always zero", model =>
                    [Measure(model, Array.ConvertAll(_series, _ => (0.0, new double[_levels.Length])), 0, 0)]),
                .. Enum.GetValues<IntermittentMethod>().Select(kind => new IntermittentDemand(kind))
                    .Select(method => (method.Name, (Func<string, EvaluatedModel[]>)(_ => [Measure(method)]))),
                (Slow, _ => [MeasureWithQuantiles()]),
            ]))
    {
        Use = "for slow sellers",
    };

    private EvaluatedModel MeasureWithQuantiles()
    {
        var meter = new Meter();
        var demand = SlowDemand.Learn(_series.Select(one => one.History), _series[0].Future.Length);
        var forecasts = Array.ConvertAll(_series, one => (
            Mean: demand.Expected(one.History),
            Quantiles: Array.ConvertAll(_levels, level => demand.Quantile(one.History, level))));
        return Measure(Slow, forecasts, meter.WallSeconds, meter.CpuSeconds);
    }

    // A mean without quantiles.
    private EvaluatedModel Measure(IntermittentDemand method)
    {
        var meter = new Meter();
        var means = Array.ConvertAll(_series, one => (method.Forecast(one.History, 1)[0], Array.Empty<double>()));
        return Measure(method.Name, means, meter.WallSeconds, meter.CpuSeconds);
    }

    private EvaluatedModel Measure(string model, (double Mean, double[] Quantiles)[] forecasts, double wall, double cpu)
    {
        var (loss, sold, error, scaled) = (0.0, 0.0, 0.0, new List<double>());
        foreach (var (one, (mean, quantiles)) in _series.Zip(forecasts))
        {
            foreach (var value in one.Future)
            {
                sold += value;
                error += (value - mean) / one.Future.Length / _series.Length;
                loss += 2 * _levels.Zip(quantiles, (level, quantile) =>
                    Math.Max(level * (value - quantile), (level - 1) * (value - quantile))).Sum() / _levels.Length;
            }

            var scale = one.History.Skip(one.Season).Zip(one.History, (value, before) => Math.Pow(value - before, 2))
                .DefaultIfEmpty().Average();
            if (scale > 0)
            {
                scaled.Add(Math.Sqrt(one.Future.Average(value => Math.Pow(value - mean, 2)) / scale));
            }
        }

        var metrics = new Dictionary<string, double>
        {
            ["rmsse"] = scaled.DefaultIfEmpty(double.NaN).Average(),
            ["mean error"] = error,
        };
        if (forecasts[0].Quantiles.Length > 0)
        {
            metrics["wql"] = loss / sold;
        }

        ForecastMethods.AddSpeed(metrics, _series.Length, cpu);
        return new EvaluatedModel(model, metrics, wall, cpu, 0);
    }
}
