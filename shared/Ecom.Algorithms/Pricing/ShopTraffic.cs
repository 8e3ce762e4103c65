namespace Ecom.Algorithms.Pricing;

/// <summary>Estimates each day's traffic as the units that would have sold at usual prices.</summary>
/// <remarks>
/// Total sales measure traffic, but promotions raise them too, which would hide the promotions' effect. Each sale is
/// therefore divided by its estimated price effect. A category's seasonality is estimated from its other products in
/// the surrounding weeks, excluding promoted days.
/// </remarks>
internal sealed class ShopTraffic
{
    private const int DaysAround = 21;

    // Pseudo-units that shrink a small category towards the shop's seasonality.
    private const double PriorUnits = 20;

    private readonly double[] _atUsual;
    private readonly Dictionary<string, double[]> _categories = [];
    private readonly PriceResponses _known;

    /// <param name="all">All products.</param>
    /// <param name="known">The current estimates of their price responses.</param>
    public ShopTraffic(IReadOnlyList<PricedSales> all, PriceResponses known)
    {
        _known = known;
        var longest = all.Max(one => one.Units.Length);
        _atUsual = new double[longest];
        foreach (var one in all)
        {
            var category = one.Category is null ? null
                : _categories.TryGetValue(one.Category, out var found) ? found
                : _categories[one.Category] = new double[longest];
            var response = known.Find(one.ProductId, one.Category);
            for (var day = 0; day < one.Units.Length; day++)
            {
                if (one.Units[day] > 0)
                {
                    var ago = one.Units.Length - 1 - day;
                    var usual = AtUsual(one, day, response);
                    _atUsual[ago] += usual;
                    if (category is not null && !one.Promoted[day])
                    {
                        category[ago] += usual;
                    }
                }
            }
        }
    }

    /// <summary>Traffic for one product on each of its days, in any unit.</summary>
    public double[] GetTraffic(PricedSales one)
    {
        var days = one.Units.Length;
        var traffic = new double[days];
        for (var day = 0; day < days; day++)
        {
            traffic[day] = _atUsual[days - 1 - day];
        }

        // Without price estimates, a promotion would be mistaken for seasonality.
        if (one.Category is null || _known == PriceResponses.None)
        {
            return traffic;
        }

        // Running sums of what the rest of the category and the shop sold without promotions.
        var (others, shop) = (new double[days + 1], new double[days + 1]);
        var response = _known.Find(one.ProductId, one.Category);
        for (var day = 0; day < days; day++)
        {
            var counts = !one.Promoted[day];
            var rest = _categories[one.Category][days - 1 - day] - AtUsual(one, day, response);
            others[day + 1] = others[day] + (counts ? Math.Max(0, rest) : 0);
            shop[day + 1] = shop[day] + (counts ? traffic[day] : 0);
        }

        var share = shop[days] > 0 ? others[days] / shop[days] : 0;
        if (share > 0)
        {
            for (var day = 0; day < days; day++)
            {
                var (from, to) = (Math.Max(0, day - DaysAround), Math.Min(days, day + DaysAround + 1));
                traffic[day] *= (others[to] - others[from] + PriorUnits) / (((shop[to] - shop[from]) * share) + PriorUnits);
            }
        }

        return traffic;
    }

    private static double AtUsual(PricedSales one, int day, PriceResponse? response) =>
        one.Units[day] / (response?.FactorAt(one.Prices[day], one.Promoted[day]) ?? 1);
}
