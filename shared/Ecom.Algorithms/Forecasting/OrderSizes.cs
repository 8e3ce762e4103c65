namespace Ecom.Algorithms.Forecasting;

/// <summary>Estimates how strongly a product's units per order should be shrunk towards the shop's mean.</summary>
/// <remarks>
/// Empirical Bayes (Gelman and Hill 2007, chapter 12). A product's odd and even days give two samples of its order
/// size; their covariance is signal and the rest is noise. If order sizes are similar across products, all get the
/// shop's size. If they differ widely, each keeps its own.
/// </remarks>
public sealed class OrderSizes
{
    private const int MinOrders = 3;
    private const int MinProducts = 20;
    private const double MinVariance = 1e-4;

    private readonly List<(double Even, double Odd, double Chance)> _products = [];

    /// <summary>Adds the last half year of a product, because order sizes drift.</summary>
    public void Add(DemandHistory product)
    {
        ArgumentNullException.ThrowIfNull(product);
        Span<double> units = [0, 0];
        Span<double> orders = [0, 0];
        for (var day = Math.Max(0, product.Units.Length - ExponentialDecay.Days); day < product.Units.Length; day++)
        {
            units[day % 2] += product.Units[day];
            orders[day % 2] += product.Orders[day];
        }

        if (Math.Min(orders[0], orders[1]) >= MinOrders && Math.Min(units[0], units[1]) > 0)
        {
            _products.Add(
                (Math.Log(units[0] / orders[0]), Math.Log(units[1] / orders[1]), (1 / orders[0]) + (1 / orders[1])));
        }
    }

    /// <summary>Returns the shop-level prior; null if too few products have sales.</summary>
    public ShopOrderSize? Fit()
    {
        if (_products.Count < MinProducts)
        {
            return null;
        }

        var mean = _products.Average(one => (one.Even + one.Odd) / 2);
        var between = _products.Average(one => (one.Even - mean) * (one.Odd - mean));
        var within = _products.Average(one => Math.Pow(one.Even - one.Odd, 2) / one.Chance);
        return new ShopOrderSize(Math.Exp(mean), within / Math.Max(between, MinVariance));
    }
}

/// <summary>The usual units per order in a shop.</summary>
/// <param name="Units">Units per order.</param>
/// <param name="Weight">The strength of the prior, as an equivalent number of orders.</param>
public sealed record ShopOrderSize(double Units, double Weight)
{
    /// <summary>Shrinks a product's order size towards the shop's.</summary>
    /// <param name="own">Its units per order, above 0.</param>
    /// <param name="orders">The number of orders that it is based on, above 0.</param>
    public double Pool(double own, double orders) => own * Math.Pow(Units / own, Weight / (Weight + orders));
}
