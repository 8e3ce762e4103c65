namespace Ecom.Algorithms.Forecasting;

/// <summary>Learns from all products how far the units per order of one of them can be trusted.</summary>
/// <remarks>
/// Empirical Bayes (Gelman and Hill 2007, chapter 12). A product's odd and even days are two samples of its size of
/// order: what they share is real, and the rest is chance. Where customers take one or two of anything, all products
/// get the shop's size; where screws go by the hundred and drills by the piece, each keeps its own.
/// </remarks>
public sealed class OrderSizes
{
    private const int FewestOrders = 3;
    private const int FewestProducts = 20;
    private const double LeastVariance = 1e-4;

    private readonly List<(double Even, double Odd, double Chance)> _products = [];

    /// <summary>Takes in the last half year of one product: sizes drift.</summary>
    public void Add(DemandHistory product)
    {
        ArgumentNullException.ThrowIfNull(product);
        Span<double> units = [0, 0];
        Span<double> orders = [0, 0];
        for (var day = Math.Max(0, product.Units.Length - FadingMemory.Days); day < product.Units.Length; day++)
        {
            units[day % 2] += product.Units[day];
            orders[day % 2] += product.Orders[day];
        }

        if (Math.Min(orders[0], orders[1]) >= FewestOrders && Math.Min(units[0], units[1]) > 0)
        {
            _products.Add(
                (Math.Log(units[0] / orders[0]), Math.Log(units[1] / orders[1]), (1 / orders[0]) + (1 / orders[1])));
        }
    }

    /// <summary>What the products have in common; null if too few of them have sold.</summary>
    public ShopOrderSize? Fit()
    {
        if (_products.Count < FewestProducts)
        {
            return null;
        }

        var mean = _products.Average(one => (one.Even + one.Odd) / 2);
        var between = _products.Average(one => (one.Even - mean) * (one.Odd - mean));
        var within = _products.Average(one => Math.Pow(one.Even - one.Odd, 2) / one.Chance);
        return new ShopOrderSize(Math.Exp(mean), within / Math.Max(between, LeastVariance));
    }
}

/// <summary>The usual units per order in a shop.</summary>
/// <param name="Units">Units per order.</param>
/// <param name="Weight">A product's own size counts as much as this one when it has had so many orders.</param>
public sealed record ShopOrderSize(double Units, double Weight)
{
    /// <summary>A product's own size, drawn towards the shop's.</summary>
    /// <param name="own">Its units per order, above 0.</param>
    /// <param name="orders">Orders that this is known from, above 0.</param>
    public double Pool(double own, double orders) => own * Math.Pow(Units / own, Weight / (Weight + orders));
}
