using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Seasons;

/// <summary>Measures a shop's growth: the last 26 weeks against the same weeks a year before.</summary>
/// <remarks>
/// It is the median of the products that sold in both, because neither a wider range nor a few hits make the other
/// products sell more.
/// </remarks>
public sealed class GrowthEstimator
{
    /// <summary>The days after which weekdays and dates nearly repeat.</summary>
    public const int YearDays = 52 * Week;

    private const int ComparedDays = 26 * Week;
    private const int MinDays = 8 * Week;
    private const int MinProducts = 5;
    private const double MinStandardErrors = 2;

    // A product's weight grows up to this many units, so that neither best sellers nor single sales decide.
    private const double MaxUnits = 100;

    // A larger change is more often a single step than a rate that lasts.
    private const double MaxFactor = 1.5;

    private readonly List<(double Now, double Before)> _products = [];

    /// <summary>Adds a product. A day counts only if its demand is known in both years.</summary>
    /// <param name="sales">Each past day of the calendar.</param>
    public void Add(Tally[] sales)
    {
        ArgumentNullException.ThrowIfNull(sales);
        var known = OffSeasons.Resolve(sales, hadOneSeason: false);
        var (now, before, days) = (default(Tally), default(Tally), 0);
        for (var day = Math.Max(YearDays, known.Length - ComparedDays); day < known.Length; day++)
        {
            if (known[day].IsObserved && known[day - YearDays].IsObserved)
            {
                (now, before, days) = (now.Plus(known[day]), before.Plus(known[day - YearDays]), days + 1);
            }
        }

        if (days >= MinDays && now.Units > 0 && before.Units > 0)
        {
            _products.Add((days * now.Rate, days * before.Rate));
        }
    }

    /// <summary>Measures the growth of the shop's total, which includes changes of its range, month by month.</summary>
    /// <param name="traffic">The shop's order lines, or their size, on each past day of the calendar.</param>
    /// <returns>Null if too few months can be compared.</returns>
    public static MeasuredGrowth? FitTotal(Tally[] traffic)
    {
        const int Month = 4 * Week;
        ArgumentNullException.ThrowIfNull(traffic);
        double GetUnits(int end) => end < Month ? 0 : Month * traffic.Total(end - Month, end).Rate;
        var estimator = new GrowthEstimator();
        estimator._products.AddRange(
            from ago in Enumerable.Range(0, ComparedDays / Month)
            let end = traffic.Length - (ago * Month)
            where GetUnits(end) > 0 && GetUnits(end - YearDays) > 0
            select (GetUnits(end), GetUnits(end - YearDays)));
        return estimator.Fit();
    }

    /// <returns>Null if too few products can be compared.</returns>
    public MeasuredGrowth? Fit()
    {
        if (_products.Count < MinProducts)
        {
            return null;
        }

        (double Change, double Weight)[] changes =
        [
            .. _products.Select(one => (Math.Log(one.Now / one.Before), Math.Min(MaxUnits, one.Now + one.Before)))
                .Order(),
        ];
        var (total, passed) = (changes.Sum(one => one.Weight), 0.0);
        var median = changes.First(one => (passed += one.Weight) >= total / 2).Change;

        // A few products can agree by luck, so the error is at least that of counting their sales.
        var scatter = changes.Sum(one => Math.Pow(one.Weight * (one.Change - median) / total, 2));
        var counting = 4 / _products.Sum(one => one.Now + one.Before);
        var standardErrors = Math.Abs(median) / Math.Sqrt(Math.Max(scatter, counting));
        var trust = standardErrors < MinStandardErrors ? 0 : 1 - Math.Pow(standardErrors, -2);
        return new(Math.Exp(median), Math.Clamp(Math.Exp(trust * median), 1 / MaxFactor, MaxFactor), changes.Length);
    }
}

/// <summary>A shop's yearly growth. A factor of 1.2 means 20% more.</summary>
/// <param name="Observed">The median factor between the compared periods.</param>
/// <param name="Expected">The factor that is expected to last. It is 1 if chance explains the observed one.</param>
/// <param name="Products">The number of products compared.</param>
public sealed record MeasuredGrowth(double Observed, double Expected, int Products);
