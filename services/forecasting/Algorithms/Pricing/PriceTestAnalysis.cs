using Ecom.Algorithms.Numerics;
using MathNet.Numerics.Distributions;

namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>The usable days of one week.</summary>
/// <param name="Week">The week, counted from the start of the test. Weeks before the test are negative.</param>
/// <param name="Units">The units sold.</param>
/// <param name="Price">The price charged, above 0.</param>
/// <param name="Traffic">Alternative measures of traffic and season, each above 0. The first is the default.</param>
public sealed record PriceTestWeek(int Week, double Units, double Price, double[] Traffic);

/// <summary>The elasticity that a price test measured.</summary>
/// <remarks>
/// A quasi-Poisson regression explains weekly units by traffic, a curved trend and the price. The unit is the week,
/// because the days of one week are not independent. A test has too few weeks to show how much they vary by chance, so
/// the weeks before it are used too.
/// </remarks>
/// <param name="Elasticity">The estimate.</param>
/// <param name="Deviation">Its standard error.</param>
/// <param name="Freedom">The degrees of freedom of the standard error.</param>
public sealed record PriceTestAnalysis(double Elasticity, double Deviation, int Freedom)
{
    /// <summary>The weeks before a test that are used.</summary>
    public const int HistoryWeeks = 3 * BlockWeeks;

    private const int BlockWeeks = 8;
    private const int MinWeeks = 3;
    private const int Iterations = 12;

    // Keeps the estimate finite if nothing sold at one price.
    private const double PriorUnits = 0.125;

    // Another measure of traffic must fit this much better than the default, so that luck rarely selects it.
    private const double MinImprovement = 1.5;

    // If the test's weeks vary this much more than those before it, the past is no guide.
    private const double MaxVarianceRatio = 4;

    /// <summary>Half the width of the 95% interval.</summary>
    public double Margin => StudentT.InvCDF(0, 1, Freedom, 0.975) * Deviation;

    /// <summary>Returns the probability that the elasticity is above a value.</summary>
    public double GetChanceAbove(double value) => StudentT.CDF(0, 1, Freedom, (Elasticity - value) / Deviation);

    /// <returns>Null if there are too few weeks, or all had the same price.</returns>
    public static PriceTestAnalysis? Estimate(IReadOnlyList<PriceTestWeek> weeks)
    {
        var test = weeks.Where(week => week.Week >= 0).ToArray();
        if (test.Length < MinWeeks || !HasPriceChange(test))
        {
            return null;
        }

        var blocks = weeks.Where(week => week.Week < 0).Reverse().Chunk(BlockWeeks)
            .Where(block => block.Length >= MinWeeks && block.Sum(week => week.Units) >= block.Length).ToArray();
        return Enumerable.Range(0, test[0].Traffic.Length).Select(traffic => Estimate(test, blocks, traffic)).Index()
            .MinBy(one => one.Item.Dispersion * (one.Index == 0 ? 1 : MinImprovement)).Item.Analysis;
    }

    private static (PriceTestAnalysis Analysis, double Dispersion) Estimate(
        PriceTestWeek[] test, PriceTestWeek[][] blocks, int traffic)
    {
        var own = Fit(test, traffic);
        var past = Array.ConvertAll(blocks, block => Fit(block, traffic));
        var (dispersion, freedom) = (own.Pearson / own.Freedom, own.Freedom);
        if (past.Sum(fit => fit.Freedom) is > 0 and var more)
        {
            // Variation beyond that of counting grows with the sales.
            var growth = test.Average(week => week.Units) / blocks.SelectMany(one => one).Average(week => week.Units);
            var usual = past.Sum(fit => fit.Pearson) / more;
            usual += Math.Max(0, usual - 1) * Math.Max(0, growth - 1);
            if (dispersion <= MaxVarianceRatio * Math.Max(1, usual))
            {
                (dispersion, freedom) = ((own.Pearson + (usual * more)) / (freedom + more), freedom + more);
            }
        }

        dispersion = Math.Max(1, dispersion);
        return (new PriceTestAnalysis(own.Slope, Math.Sqrt(dispersion * own.Variance), freedom), dispersion);
    }

    private static bool HasPriceChange(PriceTestWeek[] weeks) =>
        weeks.Max(week => week.Price) > 1.005 * weeks.Min(week => week.Price);

    // Iteratively reweighted least squares. The slope is that of the last term, which is the price if it changed.
    private static (double Slope, double Variance, double Pearson, int Freedom) Fit(PriceTestWeek[] weeks, int traffic)
    {
        var powers = weeks.Length switch { >= BlockWeeks - 1 => 3, > MinWeeks => 2, _ => 1 };
        var (terms, middle) = (powers + (HasPriceChange(weeks) ? 1 : 0), weeks.Average(week => week.Week));
        var rows = Array.ConvertAll(weeks, week => Enumerable.Range(0, powers)
            .Select(power => Math.Pow(week.Week - middle, power))
            .Append(Math.Log(week.Price / weeks[0].Price)).ToArray());
        var units = Array.ConvertAll(weeks, week => week.Units + PriorUnits);
        var (means, slopes, information) = (units, new double[terms], new double[terms, terms]);
        for (var iteration = 0; iteration < Iterations; iteration++)
        {
            (slopes, information) = (new double[terms], new double[terms, terms]);
            foreach (var (at, row) in rows.Index())
            {
                var working = (means[at] * (Math.Log(means[at] / weeks[at].Traffic[traffic]) - 1)) + units[at];
                for (var one = 0; one < terms; one++)
                {
                    slopes[one] += row[one] * working;
                    information[one, one] += 1e-8;
                    for (var other = 0; other < terms; other++)
                    {
                        information[one, other] += means[at] * row[one] * row[other];
                    }
                }
            }

            LinearSystem.Solve((double[,])information.Clone(), slopes);
            means = [.. rows.Zip(weeks, (row, week) =>
                week.Traffic[traffic] * Math.Exp(Math.Clamp(row.Zip(slopes, (x, slope) => x * slope).Sum(), -30, 30)))];
        }

        return (
            slopes[^1],
            LinearSystem.Solve(information, [.. new double[terms - 1], 1])[^1],
            units.Zip(means, (sold, mean) => (sold - mean) * (sold - mean) / mean).Sum(),
            weeks.Length - terms);
    }
}
