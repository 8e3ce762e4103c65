namespace Ecom.Analytics.Changes;

/// <summary>A change of availability or price in a group, a category or the whole shop.</summary>
/// <param name="Kind">What changed.</param>
/// <param name="Slice">Where it changed.</param>
/// <param name="Size">The relative change of price, or the change in the share of the time in stock.</param>
/// <param name="Sales">The sales of the slice's products.</param>
/// <param name="Day">The day of the largest step.</param>
internal sealed record OfferChange(string Kind, Slice Slice, double Size, long Sales, DateOnly Day)
{
    private const double MinPriceChange = 0.05;
    private const double MinStockChange = 0.25;
    private const double TypicalElasticity = 2;

    // A change belongs to a category or the shop if several of its parts with this share of its sales have it.
    private const double MinShare = 0.8;

    public bool IsPrice => Kind is ChangeKinds.PriceRise or ChangeKinds.PriceCut;

    /// <summary>The direction in which orders should move.</summary>
    public int Direction => Kind is ChangeKinds.StockOut or ChangeKinds.PriceRise ? -1 : 1;

    /// <summary>The sales that the change could plausibly move.</summary>
    public double Weight => Math.Min(1, Math.Abs(Size) * (IsPrice ? TypicalElasticity : 1)) * Sales;

    /// <summary>Finds the changes between the compared periods, with those that affect most sales first.</summary>
    public static OfferChange[] Find(ShopHistory history)
    {
        ProductOffers[] sold = [.. history.Products.Where(product => product.Sales > 0)];
        var changes =
            from category in sold.GroupBy(product => product.Category)
            let groups = category.GroupBy(product => product.Group).SelectMany(one => Find(one, history.Periods))
            from change in category.Key == "" ? groups : Merge(groups, new(Slice.Category, category.Key), category)
            select change;
        return [.. Merge(changes, Slice.Shop, sold).OrderByDescending(change => change.Weight)];
    }

    private static IEnumerable<OfferChange> Find(IGrouping<string, ProductOffers> group, PeriodPair periods)
    {
        var (slice, sales) = (new Slice(Slice.Group, group.Key), group.Sum(product => product.Sales));
        var stock = Average(one => one.GetMean(periods.After, InStock) - one.GetMean(periods.Before, InStock));
        if (Math.Abs(stock) >= MinStockChange)
        {
            yield return Create(stock < 0 ? ChangeKinds.StockOut : ChangeKinds.Restock, stock, InStock);
        }

        var price = Average(one => (one.GetMean(periods.After, Price) / one.GetMean(periods.Before, Price)) - 1);
        if (Math.Abs(price) >= MinPriceChange)
        {
            yield return Create(price > 0 ? ChangeKinds.PriceRise : ChangeKinds.PriceCut, price, Price);
        }

        static double? InStock(Offer offer) => offer.IsAvailable ? 1 : 0;

        static double? Price(Offer offer) => offer.Price > 0 ? offer.Price : null;

        double Average(Func<ProductOffers, double?> get) => group.Sum(one => one.Sales * get(one) ?? 0) / sales;

        OfferChange Create(string kind, double size, Func<Offer, double?> get)
        {
            var days =
                from product in @group
                from step in product.Offers.Zip(product.Offers.Skip(1))
                let day = DateOnly.FromDateTime(step.Second.From)
                where day >= periods.Before.From && day <= periods.After.To
                group Math.Max(0, size * product.Sales * (get(step.Second) - get(step.First)) ?? 0) by day into steps
                orderby steps.Sum() descending, steps.Key
                select steps.Key;
            return new(kind, slice, size, sales, days.FirstOrDefault(periods.After.From));
        }
    }

    private static IEnumerable<OfferChange> Merge(
        IEnumerable<OfferChange> parts, Slice whole, IEnumerable<ProductOffers> products)
    {
        var sales = products.Sum(product => product.Sales);
        return parts.GroupBy(part => part.Kind).SelectMany(same =>
            same.Count() > 1 && same.Sum(part => part.Sales) >= MinShare * sales ? [Join(same)] : same.ToArray());

        OfferChange Join(IEnumerable<OfferChange> same) => same.MaxBy(part => part.Weight)! with
        {
            Slice = whole,
            Size = same.Sum(part => part.Size * part.Sales) / sales,
            Sales = sales,
        };
    }
}
