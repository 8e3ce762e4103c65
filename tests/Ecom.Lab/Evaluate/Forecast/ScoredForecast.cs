using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>A forecast with intervals, and the actual values.</summary>
internal sealed record ScoredForecast(DemandForecast Forecast, double[] Future)
{
    /// <summary>
    /// Returns the shares of periods within the 80 % and 95 % intervals, weighting each forecast equally.
    /// </summary>
    public static Dictionary<string, double> Coverage(IReadOnlyCollection<ScoredForecast> all) =>
        Coverage(all, 0, int.MaxValue);

    /// <summary>Returns the coverage by horizon, with one row per group of periods ahead.</summary>
    /// <param name="all">The forecasts; their horizons may differ.</param>
    /// <param name="model">The name of the model.</param>
    /// <param name="periods">Periods of a group.</param>
    public static IEnumerable<EvaluatedModel> ByHorizon(
        IReadOnlyCollection<ScoredForecast> all, string model, int periods) =>
        Enumerable.Range(0, all.Max(one => one.Future.Length)).Chunk(periods).Select(steps => new EvaluatedModel(
            steps.Length == 1 ? $"{model}, {steps[0] + 1} ahead" : $"{model}, {steps[0] + 1} to {steps[^1] + 1} ahead",
            Coverage([.. all.Where(one => one.Future.Length > steps[0])], steps[0], steps[^1] + 1),
            0,
            0,
            0));

    private static Dictionary<string, double> Coverage(IReadOnlyCollection<ScoredForecast> all, int from, int to) =>
        new()
        {
            ["in80"] = all.Average(one => one.ShareWithin(one.Forecast.Low80, one.Forecast.High80, from, to)),
            ["in95"] = all.Average(one => one.ShareWithin(one.Forecast.Low95, one.Forecast.High95, from, to)),
        };

    private double ShareWithin(double[] low, double[] high, int from, int to) =>
        Enumerable.Range(from, Math.Min(to, Future.Length) - from)
            .Average(step => Future[step] >= low[step] && Future[step] <= high[step] ? 1.0 : 0.0);
}
