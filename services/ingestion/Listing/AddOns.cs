using Ecom.Ingestion.Products;

namespace Ecom.Ingestion.Listing;

/// <summary>An order with the amount of each line, in minor units of the base currency.</summary>
internal sealed record Basket(DateTime At, string[] ProductIds, long[] Amounts);

/// <summary>The number of views and clicks that named an id, and the time of the first.</summary>
internal sealed record ProductViews(string Id, long Count, DateTime FirstAt);

/// <summary>Recognises what a checkout adds to orders, such as parcel insurance.</summary>
/// <remarks>
/// An add-on is never ordered alone. Neither are many real accessories, so one more sign is needed, and views of a
/// product prove that shoppers find it.
/// </remarks>
internal sealed class AddOns
{
    // In large orders, every product has company.
    private const int MaxSmallOrderItems = 3;
    private const double MaxAloneShare = 0.02;
    private const double MinViewsPerOrder = 0.25;
    private const int MinViews = 5;
    private const int MinUnshippedOrders = 3;
    private const int MinUnviewedOrders = 10;
    private const int MinFreeOrders = 10;
    private const int MinCheapOrders = 20;
    private const double MinOrderShare = 0.1;
    private const double MaxPriceShare = 0.1;

    private readonly Dictionary<string, string> _items;
    private readonly Dictionary<string, Usage> _usages = [];
    private readonly int _orders;
    private readonly bool _shipsGoods;
    private readonly bool _tracksViews;

    /// <param name="products">The products that the orders or views name.</param>
    /// <param name="baskets">Recent orders.</param>
    /// <param name="views">Recent views.</param>
    public AddOns(
        IReadOnlyCollection<ProductRow> products, IReadOnlyList<Basket> baskets, IReadOnlyList<ProductViews> views)
    {
        _items = products.ToDictionary(product => product.ProductId, GetItem);
        var trackedSince = views.Min(one => (DateTime?)one.FirstAt);
        foreach (var basket in baskets.OrderBy(one => one.At))
        {
            Add(basket, ordersBefore: _orders++, isTracked: basket.At >= trackedSince);
        }

        foreach (var (id, count, _) in views)
        {
            FindUsage(id)?.Views += count;
        }

        foreach (var product in products)
        {
            FindUsage(product.ProductId)?.Describe(product);
        }

        var tracked = _usages.Values.Where(one => one.TrackedOrders > 0).ToArray();
        _tracksViews = 2 * tracked.Count(one => one.IsViewed) >= tracked.Length;
        _shipsGoods = 2 * _usages.Values.Where(one => !one.IsUnshipped).Sum(one => one.Orders) > _orders;
    }

    /// <summary>Returns whether a product is an add-on, or null if the orders do not say.</summary>
    public bool? Evaluate(ProductRow product) => _usages.GetValueOrDefault(GetItem(product)) switch
    {
        null => null,
        { IsOrderedAlone: true } or { IsViewed: true } => false,
        { IsUnshipped: true, Orders: >= MinUnshippedOrders } when _shipsGoods => true,
        { Amount: 0, OrderAmount: > 0, SmallOrders: >= MinFreeOrders } => true,
        { TrackedOrders: >= MinUnviewedOrders, SmallOrders: >= MinUnviewedOrders } when _tracksViews => true,
        { IsPhysical: false, IsCheap: true, SmallOrders: >= MinCheapOrders } usage
            when usage.Orders >= MinOrderShare * (_orders - usage.OrdersBefore) => true,
        _ => null,
    };

    // Insurers have a variant for each price, which an order file tells only by its name: "Protection - $1.95".
    private static string GetItem(ProductRow product) => product.GroupId
        ?? (product is { IsFromOrders: true, RequiresShipping: false }
            ? product.Name.Split([" - ", " ("], StringSplitOptions.None)[0]
            : product.ProductId);

    private Usage? FindUsage(string id) => _usages.GetValueOrDefault(_items.GetValueOrDefault(id, id));

    private void Add(Basket basket, int ordersBefore, bool isTracked)
    {
        var items = basket.ProductIds.Zip(basket.Amounts)
            .ToLookup(line => _items.GetValueOrDefault(line.First, line.First), line => line.Second);
        var total = basket.Amounts.Sum(amount => (double)amount);
        foreach (var amounts in items)
        {
            var usage = _usages[amounts.Key] = _usages.GetValueOrDefault(amounts.Key) ?? new Usage(ordersBefore);
            usage.Orders++;
            usage.TrackedOrders += isTracked ? 1 : 0;
            usage.SmallOrders += items.Count <= MaxSmallOrderItems ? 1 : 0;
            usage.AloneOrders += items.Count == 1 ? 1 : 0;
            usage.Amount += amounts.Sum(amount => (double)amount);
            usage.OrderAmount += total;
        }
    }

    // How a product and its variants were ordered.
    private sealed record Usage(int OrdersBefore)
    {
        public int Orders { get; set; }

        public int TrackedOrders { get; set; }

        public int SmallOrders { get; set; }

        public int AloneOrders { get; set; }

        public double Amount { get; set; }

        public double OrderAmount { get; set; }

        public long Views { get; set; }

        public bool IsUnshipped { get; private set; }

        public bool IsPhysical { get; private set; }

        public bool IsOrderedAlone => AloneOrders > MaxAloneShare * SmallOrders;

        public bool IsViewed => Views >= Math.Max(MinViews, MinViewsPerOrder * TrackedOrders);

        public bool IsCheap => Amount < MaxPriceShare * OrderAmount;

        public void Describe(ProductRow product)
        {
            IsUnshipped |= product.RequiresShipping == false;
            IsPhysical |= product.RequiresShipping ?? product.Stock is not null;
        }
    }
}
