using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Histories;
using Ecom.Shops.Cleaning;

namespace Ecom.Forecasting.Demand;

/// <summary>What the shared models make of one product's sales.</summary>
internal sealed class ProductDemand
{
    /// <param name="product">The product, with at least one day.</param>
    /// <param name="shop">The shop's daily data.</param>
    /// <param name="known">The models learnt from all products.</param>
    /// <param name="origin">The last complete day.</param>
    /// <param name="trust">How far each cause counts.</param>
    public ProductDemand(ProductHistory product, ShopDays shop, SharedModels known, DateOnly origin, Trust trust)
    {
        var listed = known.AtListPrice(product.SinceOnSale(shop), shop);
        Daily = DailySales.From(product, listed, shop, origin);
        var source = product.SeasonSource is { Series.Days: [_, ..] } other ? other : product;
        Estimate = known.Shop.Estimate(
            Daily, source == product ? Daily : known.GetDaily(source, shop, origin), GetCategories(source));
        double[] lines =
        [
            .. listed.Shop.Zip(listed.Offers, (count, offer) => count / GetShopIndex(offer.Day)),
        ];
        Adjusted = new(listed with { Shop = lines }, Daily, day => Estimate.GetIndex(day, trust));
        var (history, days, events) = (Adjusted.History, Adjusted.Days, shop.Events);
        Usual = history with
        {
            Units = events.Without(history.Units, days, history.Kind.Category),
            Orders = events.Without(history.Orders, days, history.Kind.Category),
            Shop = events.Without(history.Shop, days, null),
        };

        double GetShopIndex(DateOnly day) => Math.Max(0.1, known.Shop.Trend?.Estimate.GetIndex(day, trust) ?? 1);
    }

    /// <summary>The sales on the shop's days.</summary>
    public DailyDemand Daily { get; }

    /// <summary>The recent rate, and the causes that may move it.</summary>
    public DemandEstimate Estimate { get; }

    /// <summary>The demand at today's list price, without the season.</summary>
    public AdjustedDemand Adjusted { get; }

    /// <summary>
    /// The same demand, in which each day of an event is like the same weekday in the weeks around it.
    /// </summary>
    public DemandHistory Usual { get; }

    /// <summary>Returns a product's categories, the widest first.</summary>
    public static string[] GetCategories(ProductHistory product) => CategoryPath.Unfold(product.Prices.Category ?? "");
}
