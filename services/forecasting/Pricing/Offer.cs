using System.Globalization;
using Ecom.Algorithms.Numerics;
using Ecom.Forecasting.Prices;

namespace Ecom.Forecasting.Pricing;

/// <summary>A product, or the variants of a group that share a price. Amounts are in minor units.</summary>
internal sealed record Offer
{
    /// <summary>The number of days that units and gains refer to.</summary>
    public const int Days = 28;

    public required IReadOnlyList<ProductPrices> Variants { get; init; }

    public string? Name { get; init; }

    /// <summary>The mean unit cost, or null if it is unknown.</summary>
    public long? Cost { get; init; }

    /// <summary>The expected demand at today's list price.</summary>
    public required double Units { get; init; }

    /// <summary>The expected demand of the following period of the same length, or null if it is unknown.</summary>
    public double? LaterUnits { get; init; }

    public double? Elasticity { get; init; }

    public double Deviation { get; init; }

    public double OwnShare { get; init; }

    /// <summary>The median of the competitors' recent prices, or null.</summary>
    public long? MarketPrice { get; init; }

    /// <summary>Whether the stock runs out before an order can arrive.</summary>
    public bool IsShort { get; init; }

    /// <summary>The kind of plan, a test or a markdown, that sets its price; null if there is none.</summary>
    public string? PlanKind { get; init; }

    public PriceRules Rules { get; init; } = new();

    public int MinorDigits { get; init; } = 2;

    public long Price => Variants[0].Price!.Value;

    /// <inheritdoc cref="ProductPrices.TaxFactor"/>
    public decimal TaxFactor => Variants.Max(one => one.TaxFactor);

    /// <summary>The list price that just covers the cost and the tax, or null if the cost is unknown.</summary>
    public long? BreakEven => Cost is { } cost ? (long)Math.Ceiling(cost * TaxFactor) : null;

    public long MinTried => Math.Min(Price, Variants.Min(one => one.MinTried) ?? Price);

    public long MaxTried => Math.Max(Price, Variants.Max(one => one.MaxTried) ?? Price);

    /// <summary>The next planned price, if every variant has one.</summary>
    public PlannedPrice? Planned => Variants.All(one => one.Planned.Count > 0) ? Variants[0].Planned[0] : null;

    /// <summary>Returns the margin of one unit at a list price.</summary>
    public double GetMargin(long price) => (double)((price / TaxFactor) - Cost!.Value);

    /// <summary>Returns the additional margin at a price, if the elasticity is off by some deviations.</summary>
    public double GetGain(long price, double deviations = 0)
    {
        var factor = Math.Pow((double)price / Price, Elasticity!.Value + (deviations * Deviation));
        return Units * ((GetMargin(price) * factor) - GetMargin(Price));
    }

    /// <summary>Returns the probability that another price earns more than today's.</summary>
    public double GetChance(long price)
    {
        if (GetMargin(Math.Min(price, Price)) <= 0 || Deviation == 0)
        {
            return GetGain(price) > 0 ? 1 : 0;
        }

        var change = Math.Log((double)price / Price);
        var breakEven = Math.Log(GetMargin(Price) / GetMargin(price)) / change;
        return NormalDistribution.Cumulative(Math.Sign(change) * (Elasticity!.Value - breakEven) / Deviation);
    }

    public string Format(double amount) =>
        (amount / Math.Pow(10, MinorDigits)).ToString($"N{MinorDigits}", CultureInfo.InvariantCulture);
}
