using System.Text.Json.Serialization;
using Ecom.Contracts;
using Ecom.Contracts.Orders;

namespace Ecom.Api.Ingestion;

/// <summary>The current state of an order.</summary>
public sealed record OrderResponse
{
    public required string OrderId { get; init; }

    /// <summary>Either placed, cancelled, or missing if only a refund or cancellation has arrived.</summary>
    public required string Status { get; init; }

    /// <summary>The version of the latest OrderChanged message, or 1 if there is none.</summary>
    public required int Version { get; init; }

    public string? CustomerId { get; init; }

    /// <summary>Whether the buyer may only have typed the customer's address, without signing in.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsGuest { get; init; }

    public string? AnonymousId { get; init; }

    public DateTimeOffset? PlacedAt { get; init; }

    /// <summary>The newest updated_at of an Order Completed event; null if none had one.</summary>
    public DateTimeOffset? UpdatedAt { get; init; }

    public DateTimeOffset? CancelledAt { get; init; }

    /// <summary>The shop's reason for the cancellation.</summary>
    public string? CancellationReason { get; init; }

    /// <summary>The edits, oldest first. It is null in a customer's export, which has them as events.</summary>
    public IReadOnlyList<OrderRevision>? Edits { get; init; }

    /// <summary>The lines after edits and partial cancellations. They include returned goods.</summary>
    public required IReadOnlyList<OrderLine> Lines { get; init; }

    /// <summary>The total before refunds.</summary>
    public Money? Total { get; init; }

    public Money? Tax { get; init; }

    public Money? Shipping { get; init; }

    public required IReadOnlyList<string> PaymentIds { get; init; }

    /// <summary>The sum of the refunds, in minor units of the base currency.</summary>
    public required long Refunded { get; init; }

    /// <summary>The refunds that count.</summary>
    public required IReadOnlyList<OrderRefund> Refunds { get; init; }

    /// <summary>The refunded total according to each system. The largest counts.</summary>
    public required IReadOnlyList<RefundReporter> Reporters { get; init; }

    /// <summary>The dated entries that every report adds up, oldest first.</summary>
    public required IReadOnlyList<LedgerEntry> Ledger { get; init; }
}

/// <summary>A refund of an order, with the goods that were returned.</summary>
public sealed record OrderRefund(
    string RefundId, DateTimeOffset RefundedAt, Money Total, IReadOnlyList<OrderLine> Lines, Money? PaidBack);

/// <summary>A system that reported refunds.</summary>
/// <param name="ReportedBy">Its name; null for refunds without reported_by.</param>
/// <param name="Refunded">The sum of its refunds, in minor units of the base currency.</param>
public sealed record RefundReporter(string? ReportedBy, long Refunded);

/// <summary>An edit or partial cancellation that changed an order's quantities or total.</summary>
/// <param name="EditedAt">When the shop made the change.</param>
/// <param name="PreviousTotal">The total before the change.</param>
/// <param name="Total">The total after the change.</param>
/// <param name="Lines">The products whose quantity changed.</param>
public sealed record OrderRevision(
    DateTimeOffset EditedAt, Money PreviousTotal, Money Total, IReadOnlyList<QuantityChange> Lines)
{
    [JsonIgnore]
    public int Version { get; init; }
}

/// <summary>A change in the ordered quantity of a product.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Quantity">The number of units added. It is negative if units were removed.</param>
public sealed record QuantityChange(string ProductId, int Quantity);
