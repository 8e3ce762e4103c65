using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>A product whose stock is to be cleared. Day 0 is today.</summary>
/// <param name="Demand">The demand at the regular price, up to and including the clearance date.</param>
/// <param name="Stock">The units on hand, less those owed to customers.</param>
/// <param name="Prices">The regular price, followed by the price at each deeper level of discount.</param>
/// <param name="Response">The response of demand to the price.</param>
public sealed record MarkdownItem(DemandOutlook Demand, double Stock, long[] Prices, PriceResponse Response)
{
    /// <summary>The open orders that arrive from today until the clearance date.</summary>
    public IReadOnlyList<StockDelivery> Deliveries { get; init; } = [];

    /// <summary>The share of the price that promotions leave on each day, or null if there are none.</summary>
    public double[]? PaidShares { get; init; }

    /// <summary>The units to sell.</summary>
    public double Units => Math.Max(0, Stock + Deliveries.Sum(delivery => delivery.Units));
}

/// <summary>One level of discount from the first day, and the same or a deeper one from a later day.</summary>
/// <remarks>The default is no markdown.</remarks>
public readonly record struct MarkdownSchedule(int FirstDay, int FirstLevel, int SecondDay, int SecondLevel)
{
    /// <summary>Returns the index of a day's price.</summary>
    public int GetLevel(int day) => day < FirstDay ? 0 : day < SecondDay ? FirstLevel : SecondLevel;
}
