using Ecom.Algorithms.Numerics;
using Ecom.Forecasting.Prices;
using Ecom.Shops;
using Ecom.Shops.Tables;

namespace Ecom.Forecasting.Advice;

/// <summary>A product, or the variants of a group that share a price. Amounts are in minor units.</summary>
internal sealed record Offer
{
    /// <summary>The number of days that units and gains refer to.</summary>
    public const int Days = 28;

    /// <summary>The highest chance that is stated for an untried price. The default rules ask for more.</summary>
    public const double MaxUntriedChance = 0.75;

    /// <summary>Prices whose ratio is below this count as one price.</summary>
    public const decimal MinTriedRatio = 1.02m;

    private const double MaxChanceAfterTest = 0.9;

    public required IReadOnlyList<ProductPrices> Variants { get; init; }

    public string? Name { get; init; }

    /// <summary>The mean unit cost, or null if it is unknown.</summary>
    public long? Cost { get; init; }

    /// <summary>The expected demand at today's list price, for the variants that are in stock or on order.</summary>
    public required double Units { get; init; }

    /// <summary>The expected demand of the following period of the same length, or null if it is unknown.</summary>
    public double? LaterUnits { get; init; }

    /// <summary>The variance of its sales divided by their mean, or null if it is unknown.</summary>
    public double? Dispersion { get; init; }

    public double? Elasticity { get; init; }

    public double Deviation { get; init; }

    public double OwnShare { get; init; }

    /// <summary>The median of the competitors' recent prices, or null.</summary>
    public long? MarketPrice { get; init; }

    /// <summary>Whether the stock runs out before an order can arrive.</summary>
    public bool IsShort { get; init; }

    /// <summary>Whether no variant has stock or an open order.</summary>
    public bool IsSoldOut { get; init; }

    /// <summary>The kind of plan, a test or a markdown, that sets its price; null if there is none.</summary>
    public string? PlanKind { get; init; }

    /// <summary>Whether a test of its price ended in the last year.</summary>
    public bool WasTested { get; init; }

    /// <summary>Whether a product of its category has shown its response in a test.</summary>
    public bool IsCategoryTested { get; init; }

    /// <summary>The name of the other product that is or should be tested for its category, or null.</summary>
    public string? TestedInstead { get; init; }

    public PriceRules Rules { get; init; } = new();

    public string Currency { get; init; } = "EUR";

    public long Price => Variants[0].Price!.Value;

    /// <inheritdoc cref="ProductPrices.TaxFactor"/>
    public decimal TaxFactor => Variants.Max(one => one.TaxFactor);

    /// <inheritdoc cref="ProductPrices.PaidShare"/>
    public double PaidShare => Variants[0].PaidShare;

    /// <summary>The list price that just covers the cost and the tax, or null if the cost is unknown.</summary>
    public long? BreakEven => Cost is { } cost ? (long)Math.Ceiling(cost * TaxFactor / PaidShare.ToDecimal()) : null;

    public long MinTried => Math.Min(Price, Variants.Min(one => one.MinTried) ?? Price);

    public long MaxTried => Math.Max(Price, Variants.Max(one => one.MaxTried) ?? Price);

    public bool HasOwnEvidence => OwnShare >= 0.5;

    /// <summary>Whether it had one price in the last year, and older sales do not show its response either.</summary>
    public bool IsUntried => MaxTried < MinTriedRatio * MinTried && !HasOwnEvidence;

    /// <summary>The next planned price, if every variant has one.</summary>
    public PlannedPrice? Planned => Variants.All(one => one.Planned.Count > 0) ? Variants[0].Planned[0] : null;

    /// <summary>Returns the margin of one unit at a list price.</summary>
    public double GetMargin(long price) => (double)((price * PaidShare.ToDecimal() / TaxFactor) - Cost!.Value);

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
        var chance = NormalDistribution.Cumulative(Math.Sign(change) * (Elasticity!.Value - breakEven) / Deviation);

        // Shops choose which prices to change, so the products that they leave alone may respond quite differently.
        return IsUntried ? Math.Min(chance, IsCategoryTested ? MaxChanceAfterTest : MaxUntriedChance) : chance;
    }

    public string Format(double amount) => Locale.Current.Money(amount, Currency);
}
