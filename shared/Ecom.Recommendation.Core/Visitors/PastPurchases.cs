using Ecom.Algorithms.Repurchase;

namespace Ecom.Recommendation.Visitors;

/// <summary>Follows one buyer's orders, and tells how regularly each product was in them.</summary>
internal sealed class PastPurchases
{
    // An order counts this much of the next newer one.
    private const float Decay = 0.9f;

    private readonly Dictionary<string, (float Weight, int Order, int Day, int Times)> _products = [];
    private int _orders;
    private float _weight;

    /// <summary>The products that were bought so far.</summary>
    public IEnumerable<(string ProductId, PastPurchase Past)> Products =>
        from one in _products
        let weight = one.Value.Weight * MathF.Pow(Decay, _orders - one.Value.Order)

        // One imagined order without the product keeps a first order from looking like a certainty.
        select (one.Key, new PastPurchase(one.Value.Day, one.Value.Times, weight / (_weight + 1)));

    /// <summary>Returns the products of each day with a purchase, oldest first.</summary>
    public static IEnumerable<IGrouping<int, string>> ToOrders(IEnumerable<Purchase> purchases) =>
        purchases.GroupBy(one => one.Day, one => one.ProductId).OrderBy(order => order.Key);

    public void Add(IGrouping<int, string> order)
    {
        (_orders, _weight) = (_orders + 1, (_weight * Decay) + 1);
        foreach (var product in order.Distinct())
        {
            var old = _products.GetValueOrDefault(product);
            var weight = (old.Weight * MathF.Pow(Decay, _orders - old.Order)) + 1;
            _products[product] = (weight, _orders, order.Key, Math.Min(old.Times + 1, PastPurchase.MaxTimes));
        }
    }
}

/// <summary>How a buyer has bought a product.</summary>
/// <param name="LastDay">The day of the last purchase, counted from 1970.</param>
/// <param name="Times">The number of days with a purchase, up to <see cref="MaxTimes"/>.</param>
/// <param name="Frequency">The share of their orders with the product, where newer orders count more.</param>
internal readonly record struct PastPurchase(int LastDay, int Times, float Frequency)
{
    public const int MaxTimes = 3;
}
