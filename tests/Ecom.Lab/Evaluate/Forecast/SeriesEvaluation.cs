using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Evaluates as forecasting competitions do: the end of each series is forecast once from all earlier values.
/// </summary>
internal sealed class SeriesEvaluation(
    string name, IReadOnlyList<HeldOutSeries> series, int threads, CancellationToken cancellation)
{
    private const string Combined = "combined";

    /// <param name="methods">Names of those to run; null for all.</param>
    public EvaluationResult Run(string[]? methods) => new(
        $"{name}: {series.Count:N0} series",
        Combined,
        ForecastMethods.Run(
            methods,
            [
                ("seasonal-naive", model => Measure(model, one => Bare(new SeasonalNaive(one.Season), one))),
                ("theta", model => Measure(model, one => Bare(new Theta(one.Season), one))),
                ("optimised-theta", model => Measure(model, one => Bare(new OptimisedTheta(one.Season), one))),
                ("ets", model => Measure(model, one => Bare(new AutomaticSmoothing(one.Season), one))),
                ("arima", model => Measure(model, one => Bare(new AutomaticArima(one.Season), one))),
                ("mstl", model => Measure(model, one => Bare(new SeveralSeasons(one.Season), one))),
                (Combined, model => Measure(model, WithIntervals)),
            ]))
    {
        Use = "for series of any kind",
    };

    private static SeriesForecast Bare(IForecaster method, HeldOutSeries one) =>
        new(method.Forecast(one.History, one.Future.Length), null);

    // A back-test determines the interval widths, and costs ten times as much as the forecast.
    private static SeriesForecast WithIntervals(HeldOutSeries one)
    {
        var forecast = MethodSelection.Choose(
            [new CombinedMethods(one.Season)],
            one.History,
            new BacktestOptions { Horizon = one.Future.Length, Season = one.Season, Origins = 10 }).Forecast;
        return new SeriesForecast(forecast.Point, forecast);
    }

    // A method with intervals has a further row for each period ahead.
    private EvaluatedModel[] Measure(string model, Func<HeldOutSeries, SeriesForecast> forecast)
    {
        var meter = new Meter();
        var forecasts = new SeriesForecast[series.Count];
        Parallel.For(
            0,
            series.Count,
            new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = cancellation },
            at => forecasts[at] = forecast(series[at]));
        var (wall, cpu) = (meter.WallSeconds, meter.CpuSeconds);
        var pairs = series.Zip(forecasts).ToArray();
        var metrics = new Dictionary<string, double>
        {
            ["smape"] = 100 * pairs.Average(pair => SymmetricError(pair.First.Future, pair.Second.Point)),
        };
        if (pairs.Select(pair => ScaledError(pair.First, pair.Second.Point)).OfType<double>().ToArray()
            is { Length: > 0 } scaled)
        {
            metrics["mase"] = scaled.Average();
        }

        ForecastMethods.AddSpeed(metrics, series.Count, cpu);
        if (pairs[0].Second.Intervals is null)
        {
            return [new EvaluatedModel(model, metrics, wall, cpu, 0)];
        }

        ScoredForecast[] scored =
            [.. pairs.Select(pair => new ScoredForecast(pair.Second.Intervals!, pair.First.Future))];
        return
        [
            new EvaluatedModel(model, metrics.Concat(ScoredForecast.Coverage(scored)).ToDictionary(), wall, cpu, 0),
            .. ScoredForecast.ByHorizon(scored, model, periods: 1),
        ];
    }

    private static double SymmetricError(double[] actual, double[] point) => actual.Zip(point).Average(
        pair => pair.First + pair.Second is > 0 and var sum ? 2 * Math.Abs(pair.First - pair.Second) / sum : 0);

    // Returns null if the seasonal naive forecast has no error on the history.
    private static double? ScaledError(HeldOutSeries one, double[] point)
    {
        var lag = one.Season < one.History.Length ? one.Season : 1;
        var scale = one.History.Skip(lag).Zip(one.History, (value, before) => Math.Abs(value - before))
            .DefaultIfEmpty().Average();
        return scale > 0 ? one.Future.Zip(point, (value, expected) => Math.Abs(value - expected)).Average() / scale
            : null;
    }

    /// <param name="Point">Expected values.</param>
    /// <param name="Intervals">The prediction intervals; null if none were requested.</param>
    private sealed record SeriesForecast(double[] Point, DemandForecast? Intervals);
}
