namespace Ecom.Analytics.Sales;

/// <summary>An order, refund or cancellation as a row of <c>sales</c>, with amounts that are never negative.</summary>
internal sealed record Sale(string Kind, DateTimeOffset At, OrderAmounts Amounts)
{
    public const string OrderKind = "order";
    public const string RefundKind = "refund";
    public const string CancellationKind = "cancellation";

    public string? OrderId { get; init; }

    public string? RefundId { get; init; }

    public string? Customer { get; init; }

    public string? Browser { get; init; }

    /// <summary>The country of a refund whose order is unknown.</summary>
    public string? Country { get; init; }

    public DateTimeOffset? ReceivedAt { get; init; }

    /// <summary>The order that gives the dimensions; null if it is unknown.</summary>
    public StoredOrder? Order { get; init; }

    public bool IsOrder => Kind == OrderKind;

    public int Sign => IsOrder ? 1 : -1;

    public DateTimeOffset OrderedAt => (Order?.At ?? At).ToUniversalTime();
}
