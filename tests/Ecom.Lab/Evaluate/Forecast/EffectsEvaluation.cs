using Ecom.Algorithms.Pricing;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Effects of planned prices and promotions that all series have in common. For a price that is the elasticity; for a
/// column that can be 0, what a 1 adds to the logarithm of the units.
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
