namespace Ecom.Contracts.Sales;

/// <summary>
/// A day's orders so far are unusually far below those of the same weekdays. Published by analytics at most once a day.
/// </summary>
public sealed record SalesDropDetected
{
    /// <summary>The day, in the shop's time zone.</summary>
    public required DateOnly Day { get; init; }

    /// <summary>The number of orders so far.</summary>
    public required long Orders { get; init; }

    /// <summary>The number of orders that is usual by this time.</summary>
    public required long ExpectedOrders { get; init; }

    /// <summary>Gross sales less discounts so far, in minor units.</summary>
    public required long Sales { get; init; }

    /// <summary>The expected orders at the usual order value, in minor units.</summary>
    public required long ExpectedSales { get; init; }

    /// <summary>The ISO 4217 code of the shop's currency.</summary>
    public required string Currency { get; init; }

    /// <summary>When the drop was detected, in UTC.</summary>
    public required DateTimeOffset DetectedAt { get; init; }
}
