namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>Estimates each day's traffic in a block of days, as the units that would sell at usual prices.</summary>
/// <remarks>
/// Total sales measure traffic, but prices change them too. Each sale is therefore divided by its estimated price
/// effect. Products whose prices move with much of the shop are left out, because they would only confirm the estimate
/// that they were divided by. A category's season comes from its other products, excluding promoted days.
/// </remarks>
internal sealed class ShopTraffic
{
    public const int Days = 56;

    private const int DaysAround = 14;

    // Pseudo-units that shrink a small category towards the shop's seasonality.
    private const double PriorUnits = 20;

    // The maximum slope of the shop's mean price on the price of a product that measures traffic.
    private const double MaxSlope = 0.3;

    // The share of the sales that such products need.
    private const double MinShare = 0.25;

    private readonly int _first;
    private readonly PriceResponses _known;
    private readonly double[] _shop = new double[Days];
    private readonly Dictionary<string, double[]> _categories = [];
    private readonly Dictionary<PricedSales, double[]> _controls = new(ReferenceEqualityComparer.Instance);

    /// <param name="all">All products.</param>
    /// <param name="first">The number of the block's first day.</param>
    /// <param name="known">The current estimates of the price responses.</param>
    public ShopTraffic(IReadOnlyList<PricedSales> all, int first, PriceResponses known)
    {
        (_first, _known) = (first, known);
        var sold = all.Select(Summarise).Where(one => one.Units > 0).ToArray();
        var (index, total) = (new double[Days], sold.Sum(one => one.Units));
        foreach (var (_, units, moves) in sold)
        {
            for (var day = 0; day < moves.Length; day++)
            {
                index[day] += moves[day] * units / total;
            }
        }

        foreach (var (product, _, moves) in sold)
        {
            if (moves.Select((move, day) => move * (index[day] - (MaxSlope * move))).Sum() <= 0)
            {
                AddControl(product);
            }
        }

        IsMeasured = sold.Where(one => _controls.ContainsKey(one.Product)).Sum(one => one.Units) >= MinShare * total
            && Enumerable.Range(first, Days).All(day =>
                sold.Sum(one => one.Product.On(day).IsPromoted ? one.Units : 0) <= (1 - MinShare) * total);
        Repriced = [.. sold.Where(one => one.Moves.Length > 0).Select(one => one.Product)];
    }

    /// <summary>The products that sold in the block and had more than one price.</summary>
    public IReadOnlyList<PricedSales> Repriced { get; }

    /// <summary>Whether enough products measure the traffic.</summary>
    public bool IsMeasured { get; }

    /// <summary>Returns the traffic for one product on each day, in any unit.</summary>
    public double[] GetTraffic(PricedSales one)
    {
        var own = _controls.GetValueOrDefault(one) ?? new double[Days];
        double[] traffic = [.. _shop.Select((units, day) => 1 + units - own[day])];

        // Without price estimates, a price change would be mistaken for seasonality.
        if (one.Category is null || _known == PriceResponses.None
            || !_categories.TryGetValue(one.Category, out var category))
        {
            return traffic;
        }

        // Running sums of what the rest of the category and the shop sold without promotions.
        var (others, shop) = (new double[Days + 1], new double[Days + 1]);
        for (var day = 0; day < Days; day++)
        {
            var counts = !one.On(_first + day).IsPromoted;
            others[day + 1] = others[day] + (counts ? Math.Max(0, category[day] - own[day]) : 0);
            shop[day + 1] = shop[day] + (counts ? traffic[day] : 0);
        }

        var share = shop[Days] > 0 ? others[Days] / shop[Days] : 0;
        for (var day = 0; day < Days; day++)
        {
            var (from, to) = (Math.Max(0, day - DaysAround), Math.Min(Days, day + DaysAround + 1));
            traffic[day] *= (others[to] - others[from] + PriorUnits) / (((shop[to] - shop[from]) * share) + PriorUnits);
        }

        return traffic;
    }

    // The moves are each day's distance from the mean price level. They are empty if the price is constant.
    private (PricedSales Product, double Units, double[] Moves) Summarise(PricedSales product)
    {
        var (units, sum, days, min, max) = (0.0, 0.0, 0, int.MaxValue, int.MinValue);
        for (var day = _first; day < _first + Days; day++)
        {
            if (product.On(day) is { IsOnSale: true } sale)
            {
                (units, sum, days) = (units + sale.Units, sum + sale.Level, days + 1);
                (min, max) = (Math.Min(min, sale.Level), Math.Max(max, sale.Level));
            }
        }

        return (product, units, min >= max
            ? []
            : [.. Enumerable.Range(_first, Days).Select(product.On)
                .Select(sale => sale.IsOnSale ? sale.Level - (sum / days) : 0)]);
    }

    private void AddControl(PricedSales product)
    {
        var response = _known.GetEstimate(product.Offer, product.Category);
        var category = product.Category is null ? null
            : _categories.GetValueOrDefault(product.Category) ?? (_categories[product.Category] = new double[Days]);
        var usual = _controls[product] = new double[Days];
        for (var day = 0; day < Days; day++)
        {
            if (product.On(_first + day) is { Units: > 0 } sale)
            {
                usual[day] = response is null ? sale.Units : sale.Units
                    / Math.Exp(response.Elasticity * sale.Level / 100) / (sale.IsPromoted ? response.Advertising : 1);
                _shop[day] += usual[day];
                category?[day] += sale.IsPromoted ? 0 : usual[day];
            }
        }
    }
}
