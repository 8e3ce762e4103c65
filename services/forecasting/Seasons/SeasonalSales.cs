using Ecom.Algorithms.Forecasting;
using Ecom.Algorithms.Seasons;
using Ecom.Forecasting.Histories;
using Ecom.Shops.Cleaning;

namespace Ecom.Forecasting.Seasons;

/// <summary>Prepares sales for learning the yearly season.</summary>
internal static class SeasonalSales
{
    private const int Year = 364;

    // A longer reduction is the usual price.
    private const int MaxPromotedDays = 120;

    /// <summary>Returns the shop's days, or null if it is younger than a year.</summary>
    public static SeasonCalendar? CreateCalendar(ShopDays shop, DateOnly origin) =>
        shop.Lines.Keys.DefaultIfEmpty(origin).Min() is var first
            && origin.DayNumber - first.DayNumber + 1 >= SeasonCalendar.MinDays
            ? new SeasonCalendar(first, origin)
            : null;

    public static string[] GetCategories(ProductHistory product) => CategoryPath.Unfold(product.Prices.Category ?? "");

    /// <summary>Returns the shop's order lines, without the days of events.</summary>
    public static Tally[] GetTraffic(SeasonCalendar calendar, ShopDays shop) =>
    [
        .. Enumerable.Range(0, calendar.PastDays).Select(calendar.First.AddDays).Select(day =>
            shop.Events.HidesSeason(day, null) ? default : new Tally(shop.Lines.GetValueOrDefault(day), 1)),
    ];

    /// <summary>
    /// Returns a product's sales. Stock-outs, events and one-off promotions have no exposure.
    /// </summary>
    /// <param name="calendar">The shop's days.</param>
    /// <param name="product">The product.</param>
    /// <param name="listed">Its demand at list price.</param>
    /// <param name="shop">The shop's daily data.</param>
    public static Tally[] From(SeasonCalendar calendar, ProductHistory product, DemandHistory listed, ShopDays shop)
    {
        var sales = new Tally[calendar.PastDays];
        var oneOffs = FindOneOffPromotions(listed.Offers);
        foreach (var (at, day) in product.Series.Days.Index())
        {
            if (calendar.IndexOf(day) is >= 0 and var index && index < sales.Length && !product.IsEstimate(at))
            {
                var isHidden = oneOffs.Contains(day) || shop.Events.HidesSeason(day, product.Prices.Category);
                sales[index] = new(listed.Units[at] * listed.FactorOn(at), isHidden ? 0 : listed.FactorOn(at));
            }
        }

        // A collection that was withdrawn within a year was not sold out. Its season was over.
        if (product.IsRetired && product.Series.Days is [var first, .., var last])
        {
            var end = Math.Min(sales.Length, calendar.IndexOf(first) + Year);
            sales.AsSpan(Math.Clamp(calendar.IndexOf(last) + 1, 0, end)..end).Fill(new(0, 1));
        }

        return sales;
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
