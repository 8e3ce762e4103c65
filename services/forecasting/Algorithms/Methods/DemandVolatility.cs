using Ecom.Algorithms.Demand;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>How far the levels of a shop's products move from their forecasts, beyond chance.</summary>
/// <remarks>
/// One product has too few months to tell. So each past origin gives the variance with which 80% of the products'
/// four-week totals would have been within their 80% intervals. The median of the origins ignores a single peak.
/// </remarks>
/// <param name="Level">The squared relative error of today's level.</param>
/// <param name="Drift">The squared relative error that each day of distance adds.</param>
public sealed record DemandVolatility(double Level, double Drift)
{
    private const int Month = 28;
    private const int Distance = 84;
    private const int Origins = 24;
    private const int OriginSpacing = 14;
    private const int MinOrigins = 3;
    private const int MinProducts = 15;
    private const int MaxProducts = 400;
    private const double MinUnits = 5;
    private const double MaxVariance = 1;
    private const int MinTailCases = 200;
    private const double TailShare = 0.025;
    private const double MaxTail = 2;

    // The days in which the variance of the first month doubles.
    private const double MinDoubling = 15;
    private const double UsualDoubling = 30;
    private const double MaxDoubling = 200;

    /// <summary>The values for a shop with too few products or too short a history.</summary>
    public static DemandVolatility Default { get; } = new(0.01, 0.0004);

    /// <summary>How much further the rare outcomes lie than these variances suggest.</summary>
    public DemandTails Tails { get; init; } = DemandTails.Normal;

    /// <summary>Learns the volatility from back-tests of a sample of products.</summary>
    /// <param name="products">The histories without the effects of prices, events and the season.</param>
    /// <param name="method">The method that forecasts them.</param>
    public static DemandVolatility Learn(IReadOnlyList<DemandHistory> products, IForecaster method)
    {
        var every = (products.Count + MaxProducts - 1) / MaxProducts;
        var cases = products.Where((_, at) => at % every == 0)
            .SelectMany(product => GetCases(product, method)).ToLookup(one => one.Distance);
        if (GetMedian(cases[0]) is not { } near)
        {
            return Default;
        }

        var drift = Math.Clamp(
            (GetMedian(cases[Distance]) - near) / Distance ?? near / UsualDoubling,
            near / MaxDoubling,
            near / MinDoubling);
        var volatility = new DemandVolatility(near - (drift * Month / 3), drift);
        return volatility with { Tails = LearnTails(cases[0], volatility) };
    }

    private static DemandTails LearnTails(IEnumerable<Case> cases, DemandVolatility volatility)
    {
        double[] places = [.. cases.Select(one => one.Locate(volatility)).Order()];
        var outside = (int)(TailShare * places.Length);
        return places.Length < MinTailCases ? DemandTails.Normal : DemandTails.Normal with
        {
            Lower = Math.Clamp(-places[outside], 1, MaxTail),
            Upper = Math.Clamp(places[^(outside + 1)], 1, MaxTail),
        };
    }

    private static IEnumerable<Case> GetCases(DemandHistory product, IForecaster method)
    {
        var length = product.Units.Length;
        for (var origin = 0; origin < Origins; origin++)
        {
            var days = length - Month - (origin * OriginSpacing);
            if (days < Month)
            {
                break;
            }

            var level = method.Forecast(product.Units.AsSpan(0, days), Month).Average();
            var uncertainty = new DemandUncertainty(product, days);
            for (var distance = 0; distance <= Distance && days + distance + Month <= length; distance += Distance)
            {
                int[] period = [.. Enumerable.Range(days + distance, Month)];
                if (level * period.Sum(product.FactorOn) is >= MinUnits and var expected)
                {
                    var sold = Math.Round(period.Sum(day => product.Units[day] * product.FactorOn(day)));
                    yield return new Case(origin, distance, uncertainty, level, expected, sold);
                }
            }
        }
    }

    private static double? GetMedian(IEnumerable<Case> cases)
    {
        double[] origins =
        [
            .. cases.GroupBy(one => one.Origin, one => one.Variance).Select(origin => origin.Order().ToArray())
                .Where(sorted => sorted.Length >= MinProducts).Select(sorted => sorted[sorted.Length * 4 / 5]).Order(),
        ];
        return origins.Length < MinOrigins ? null : Math.Clamp(origins[origins.Length / 2], 0, MaxVariance);
    }

    private readonly record struct Case(
        int Origin, int Distance, DemandUncertainty Uncertainty, double Level, double Expected, double Sold)
    {
        public double Variance => Uncertainty.Estimate(Level, new(0, 0)).GetMissingVariance(Expected, Sold)
            / Uncertainty.GetSizeFactor(Level);

        public double Locate(DemandVolatility volatility) =>
            Uncertainty.Estimate(Level, volatility).Locate(Expected, Sold, Distance, Month);
    }
}
