namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Estimates the effects of planned prices and promotions shared by all series. For a price, this is the elasticity.
/// For a column that can be 0, it is the increase in log units for a value of 1.
/// </summary>
internal sealed class EffectsEvaluation(string name, string[] columns, IReadOnlyList<PlannedSeries> series)
{
    public EvaluationResult Run()
    {
        var meter = new Meter();
        PlannedObservation[] observations =
        [
            .. series.Index().SelectMany(one => one.Item.Units.Select((units, at) => new PlannedObservation(
                one.Index,
                one.Item.Periods[at],
                [.. one.Item.Planned.Select(column => column.Values[at])],
                Math.Log(units)))),
        ];
        var effects = PlanEffects.Fit(observations);
        return new EvaluationResult(
            $"{name}: {series.Count:N0} series, {observations.Length:N0} periods",
            "all series",
            [
                new EvaluatedModel(
                    "all series",
                    columns.Zip(effects).ToDictionary(one => one.First, one => one.Second),
                    meter.WallSeconds,
                    meter.CpuSeconds,
                    0),
            ])
        {
            Use = "besides a level of each series and one of each period",
        };
    }
}
