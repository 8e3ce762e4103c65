namespace Ecom.Client;

/// <summary>Advice for a product, or for the variants of a group that share a price.</summary>
public sealed record PriceAdvice
{
    /// <summary>The product, or the first of the variants.</summary>
    public required string ProductId { get; init; }

    /// <summary>All products that the advice applies to.</summary>
    public required IReadOnlyList<string> ProductIds { get; init; }

    /// <summary>The name of the product or group.</summary>
    public string? Name { get; init; }

    /// <summary>The product's category.</summary>
    public string? Category { get; init; }

    /// <summary>What to do with the price: raise, lower, keep, or test if past sales cannot tell.</summary>
    public required string Action { get; init; }

    /// <summary>The explanation, in English.</summary>
    public required string Reason { get; init; }

    /// <summary>Today's list price, in minor units of the base currency.</summary>
    public required long Price { get; init; }

    /// <summary>The advised price, in minor units. It is today's unless the action is raise or lower.</summary>
    public required long AdvisedPrice { get; init; }

    /// <summary>The probability that the advised price earns more, up to 0.99. Null without a change.</summary>
    public double? ChanceOfGain { get; init; }

    /// <summary>The additional margin in 28 days at the advised price, in minor units.</summary>
    public long ExpectedGain { get; init; }

    /// <summary>The expected revenue in 28 days at today's price, in minor units.</summary>
    public long Revenue { get; init; }

    /// <summary>The revenue without tax, in minor units.</summary>
    public long NetRevenue { get; init; }

    /// <summary>The lowest price of the last year, including promotions, in minor units.</summary>
    public long MinTried { get; init; }

    /// <summary>The highest price of the last year, in minor units.</summary>
    public long MaxTried { get; init; }

    /// <summary>The median of the competitors' prices of the last 60 days, in minor units, or null.</summary>
    public long? MarketPrice { get; init; }

    /// <summary>
    /// What ruled out a price with a higher expected margin: market, min_margin, stock, tried_prices, max_change or
    /// min_chance. Null if nothing did.
    /// </summary>
    public string? Limit { get; init; }

    /// <summary>The next planned list price, in minor units, or null.</summary>
    public long? PlannedPrice { get; init; }

    /// <summary>The proposed price test, if the action is test.</summary>
    public AdvisedTest? Test { get; init; }
}

/// <summary>A price test that would show whether another price earns more.</summary>
/// <param name="Price">The other price, in minor units of the base currency.</param>
/// <param name="Weeks">The duration, in weeks.</param>
/// <param name="IsFeasible">Whether the product sells enough for a clear result of its own.</param>
public sealed record AdvisedTest(long Price, int Weeks, bool IsFeasible);
