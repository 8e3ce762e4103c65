using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.UnitTests.Lab.Evaluate;

public sealed class PlanEffectsTests
{
    private const int Periods = 40;

    [Fact]
    public void Effects_are_separated_from_series_levels_and_from_shared_period_effects()
    {
        // All prices are high in good weeks, so that high prices would seem to increase sales.
        var random = new Random(3);
        double[] weeks = [.. Enumerable.Range(0, Periods).Select(_ => random.NextDouble())];
        var effects = PlanEffects.Fit([.. Series().Select(one =>
        {
            var price = weeks[one.Period] + random.NextDouble();
            var isFeatured = random.Next(3) == 0 ? 1 : 0;
            return one with
            {
                Planned = [price, isFeatured],
                Value = one.Series + (9 * weeks[one.Period]) - (2 * price) + (0.5 * isFeatured),
            };
        })]);

        Assert.Equal(-2, effects[0], 1e-4);
        Assert.Equal(0.5, effects[1], 1e-4);
    }

    [Fact]
    public void A_factor_shared_by_all_series_has_no_measurable_effect()
    {
        var effects = PlanEffects.Fit([.. Series().Select(one => one with
        {
            Planned = [one.Period % 2, 7],
            Value = one.Series + (one.Period % 2),
        })]);

        Assert.Equal([0, 0], effects.Select(effect => Math.Round(effect, 3)));
    }

    private static IEnumerable<PlannedObservation> Series() =>
        from series in Enumerable.Range(0, 12)
        from period in Enumerable.Range(0, Periods)
        where (series + period) % 7 != 0
        select new PlannedObservation(series, period, [], 0);
}
