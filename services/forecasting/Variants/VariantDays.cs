using System.Numerics.Tensors;
using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.Histories;

namespace Ecom.Forecasting.Variants;

/// <summary>A variant's sales on each day of its group's history.</summary>
/// <param name="Product">The variant.</param>
/// <param name="Units">The units sold.</param>
/// <param name="Orders">The orders.</param>
/// <param name="Exposure">
/// It is 0 while the variant was sold out or not listed, 1 at today's list price, and more at a lower price.
/// </param>
internal sealed record VariantDays(ProductHistory Product, double[] Units, double[] Orders, double[] Exposure)
{
    // If a wait this long for the first sale is less likely than this, the variant was not yet listed.
    private const double MinChanceOfWait = 0.01;

    // Imports have no stock history, so a pause this unlikely while the other variants sell counts as a stock-out.
    private const double MinChanceOfPause = 0.001;
    private const int MinPauseDays = 4;

    /// <summary>Whether it is a size or colour that the catalogue names, but that the shop has never had.</summary>
    public bool WasNeverStocked { get; private set; }

    /// <summary>Aligns the variants of a group.</summary>
    /// <param name="products">The variants.</param>
    /// <param name="days">Consecutive days.</param>
    /// <param name="shop">The shop's daily data.</param>
    /// <param name="responses">The response of demand to price.</param>
    public static VariantDays[] From(
        IReadOnlyList<ProductHistory> products, DateOnly[] days, ShopDays shop, PriceResponses responses)
    {
        VariantDays[] variants = [.. products.Select(product => Align(product, days))];
        double[] orders = [.. days.Select((_, day) => variants.Sum(variant => variant.Orders[day]))];
        var hasSold = orders.Any(count => count > 0);
        var firstListed = hasSold ? products.Min(one => one.ListedOn) : DateOnly.MinValue;
        foreach (var variant in variants)
        {
            var product = variant.Product;
            variant.HidePauses(orders);

            // Variants that arrived with a selling group's first catalogue may be much older than that.
            var listed = product.FirstDay ?? (product.ListedOn > firstListed ? product.ListedOn : null);
            variant.WasNeverStocked = hasSold && listed is null && product is { Sales.Days: [], Launch: null }
                && product.StockOuts.Any(gap => gap is { FirstReport: not null, Back: null });
            if (!variant.WasNeverStocked && (listed is not null || !variant.HasStartedLate(orders)))
            {
                variant.ExposeBeforeFirstSale(days, listed);
            }

            if (responses.Find(product.Sales.ProductId, product.Prices.Category) is { } response)
            {
                foreach (var (day, price) in shop.Calendar.PricesOn(days, product.Prices).Index())
                {
                    variant.Exposure[day] *= response.FactorAt(price.Ratio, price.IsPromoted);
                }
            }
        }

        return variants;
    }

    /// <summary>Returns the mean units in an order line, which is at least 1.</summary>
    public static double GetOrderSize(VariantDays[] variants) =>
        Math.Max(1, variants.Sum(one => one.Units.Sum()) / Math.Max(1, variants.Sum(one => one.Orders.Sum())));

    private static VariantDays Align(ProductHistory product, DateOnly[] days)
    {
        var (series, count, end) = (product.Series, days.Length, product.EndOfSale);
        var variant = new VariantDays(product, new double[count], new double[count], new double[count]);
        for (var index = 0; index < series.Days.Length && count > 0; index++)
        {
            var day = series.Days[index].DayNumber - days[0].DayNumber;
            if (day >= 0 && day < count && days[day] <= end && !product.IsEstimate(index))
            {
                (variant.Units[day], variant.Orders[day]) = (series.Units[index], series.Orders[index]);
                variant.Exposure[day] = 1;
            }
        }

        return variant;
    }

    private void HidePauses(double[] groupOrders)
    {
        var (own, all) = (Orders.Sum(), TensorPrimitives.Dot<double>(groupOrders, Exposure));
        int[] sold = [.. Enumerable.Range(0, Orders.Length).Where(day => Orders[day] > 0)];
        foreach (var (last, next) in sold.Zip(sold.Skip(1)).Where(pair => pair.Second - pair.First > MinPauseDays))
        {
            var pause = (last + 1)..next;
            var missed = TensorPrimitives.Dot<double>(groupOrders.AsSpan(pause), Exposure.AsSpan(pause));
            if (Math.Pow(1 - (own / all), missed) < MinChanceOfPause)
            {
                Exposure.AsSpan(pause).Clear();
            }
        }
    }

    // The chance that all later orders fall after the first one is the later part of the group's orders to their power.
    private bool HasStartedLate(double[] groupOrders)
    {
        var first = Array.IndexOf(Exposure, 1);
        var after = groupOrders.Where((_, day) => Exposure[day] > 0).Sum();
        return first > 0 && Math.Pow(after / (after + groupOrders[..first].Sum()), Orders.Sum() - 1) < MinChanceOfWait;
    }

    private void ExposeBeforeFirstSale(DateOnly[] days, DateOnly? listed)
    {
        var (firstSale, end) = (Product.Series.Days.FirstOrDefault(DateOnly.MaxValue), Product.EndOfSale);
        foreach (var (index, day) in days.TakeWhile(day => day < firstSale && day <= end).Index())
        {
            var isOut = Product.StockOuts
                .Any(gap => !(day <= gap.InStock) && !(day < gap.FirstReport) && !(day >= gap.Back));
            Exposure[index] = isOut || day < listed ? 0 : 1;
        }
    }
}
