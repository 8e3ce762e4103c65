namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>One product's daily units and prices.</summary>
/// <param name="Offer">The key that the product shares with its variants of the same price.</param>
/// <param name="Category">Its category; null if unknown.</param>
/// <param name="FirstDay">The number of the first day.</param>
/// <param name="Days">Consecutive days, oldest first.</param>
internal sealed record PricedSales(string Offer, string? Category, int FirstDay, PricedDay[] Days)
{
    public int LastDay => FirstDay + Days.Length - 1;

    /// <summary>Returns a day by its number. A day outside the series is not on sale.</summary>
    public PricedDay On(int day) => day >= FirstDay && day <= LastDay ? Days[day - FirstDay] : default;
}

/// <summary>A product's sales on one day.</summary>
/// <param name="Units">The units sold.</param>
/// <param name="Level">The price relative to the usual one, from <see cref="PricePath.GetLevel"/>.</param>
/// <param name="IsPromoted">Whether that was the price of a promotion.</param>
/// <param name="IsOnSale">Whether the product could be bought.</param>
internal readonly record struct PricedDay(float Units, short Level, bool IsPromoted, bool IsOnSale);
