using Ecom.Algorithms.Demand;
using Ecom.Algorithms.Seasons;

namespace Ecom.Forecasting.Histories;

/// <summary>Lays a product's sales onto the shop's days.</summary>
internal static class DailySales
{
    private const int Year = 364;

    // A longer reduction is the usual price.
    private const int MaxPromotedDays = 120;

    /// <summary>
    /// Returns the sales up to the origin, or up to today if the product has only just begun to sell.
    /// </summary>
    /// <param name="product">The product, with at least one day.</param>
    /// <param name="listed">Its demand at list price, which may begin earlier.</param>
    /// <param name="shop">The shop's daily data.</param>
    /// <param name="origin">The last complete day.</param>
    public static DailyDemand From(ProductHistory product, DemandHistory listed, ShopDays shop, DateOnly origin)
    {
        var (dates, earlier) = (product.Series.Days, listed.Units.Length - product.Series.Days.Length);
        var first = shop.Lines.Count > 0 ? shop.FirstDay : dates[0];
        var days = new Tally[Math.Max(origin.DayNumber, dates[^1].DayNumber) - first.DayNumber + 1];
        foreach (var (at, day) in dates.Index())
        {
            var isEvent = listed.Offers[earlier + at].IsEvent && shop.Events.HidesSeason(day, product.Prices.Category);
            if (day >= first && !product.IsEstimate(at) && !isEvent)
            {
                days[day.DayNumber - first.DayNumber] = new(product.Series.Units[at], listed.FactorOn(earlier + at));
            }
        }

        // A product that has sold during an event only has nothing else to go by.
        if (!days.Any(day => day.Units > 0) && listed.Offers.Any(offer => offer.IsEvent))
        {
            OfferDay[] offers = [.. listed.Offers.Select(offer => offer with { IsEvent = false })];
            return From(product, listed with { Offers = offers }, shop, origin);
        }

        // A collection that was withdrawn within a year was not sold out. Its season was over.
        if (product is { IsModel: true, IsRetired: true } && dates[^1] < dates[0].AddDays(Year) && dates[^1] >= first)
        {
            days.AsSpan(dates[^1].DayNumber - first.DayNumber + 1).Fill(new(0, 1));
        }

        return new(first, days, shop.GetLines(days.Length), product.Sales.Orders.Sum())
        {
            OnSaleFrom = product.OnSaleFrom,
            IsRetired = product.IsRetired,
            Promoted = FindOneOffPromotions(listed.Offers),
        };
    }

    // The weeks before Christmas always count, because losing that peak would be the larger error.
    private static HashSet<DateOnly> FindOneOffPromotions(OfferDay[] offers)
    {
        HashSet<DateOnly> promoted = [.. offers.Where(offer => offer.Discount > 0).Select(offer => offer.Day)];
        HashSet<DateOnly> once =
            [.. promoted.Where(day => !promoted.Contains(day.AddDays(Year)) && !promoted.Contains(day.AddDays(-Year)))];
        once.RemoveWhere(day => day is { Month: 11, Day: >= 20 } or { Month: 12, Day: <= 24 });
        return once.Count * Year > MaxPromotedDays * offers.Length ? [] : once;
    }
}
