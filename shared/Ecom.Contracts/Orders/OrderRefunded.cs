using System.Text.Json.Serialization;

namespace Ecom.Contracts.Orders;

/// <summary>Goods were returned, or money was refunded. Published by ingestion.</summary>
public sealed record OrderRefunded
{
    /// <summary>The unique event id, assigned by ingestion. It is also the message id.</summary>
    public required Guid EventId { get; init; }

    /// <summary>The shop's id for the refund. An order can have several refunds.</summary>
    public required string RefundId { get; init; }

    /// <summary>The id of the refunded order; null if not provided.</summary>
    public string? OrderId { get; init; }

    /// <summary>Known customer; null if unknown.</summary>
    public string? CustomerId { get; init; }

    /// <summary>The browser id; null if not provided.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>Returned goods, quantities positive; empty if only money was refunded.</summary>
    public required IReadOnlyList<OrderLine> Lines { get; init; }

    /// <summary>The amount that was paid back or credited, as a positive value.</summary>
    public required Money Total { get; init; }

    /// <summary>The refunded tax; null if the sender did not provide it.</summary>
    public Money? Tax { get; init; }

    /// <summary>The refunded shipping charge; null if the sender did not provide it.</summary>
    public Money? Shipping { get; init; }

    /// <summary>The part of the tax that is on shipping; absent if not stated.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? ShippingTax { get; init; }

    /// <summary>The tips, fees and shipping that were sent as lines; absent if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<OrderCharge>? Charges { get; init; }

    /// <summary>The part of the total that was paid back as money; absent if all of it was.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? PaidBack { get; init; }

    /// <summary>The shop's tax settings when the event arrived; absent if it had none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TaxSettings? TaxSettings { get; init; }

    /// <summary>
    /// The ledger entries. They are absent while the order is unknown, and in messages of earlier releases.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<LedgerEntry>? Ledger { get; init; }

    /// <summary>The ISO 3166 country, if the sender provided it; otherwise absent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Country { get; init; }

    /// <summary>Event time, UTC.</summary>
    public required DateTimeOffset RefundedAt { get; init; }

    /// <summary>When ingestion received it, UTC.</summary>
    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>
    /// True if the event is part of a history import. It updates state but triggers no alerts or notifications.
    /// </summary>
    public bool Backfill { get; init; }

    /// <summary>The partition key: the customer id, or else the order id, or else the refund id.</summary>
    public required string PartitionKey { get; init; }

    /// <summary>The W3C trace context of the request that sent the event; null if not sampled.</summary>
    public string? TraceParent { get; init; }
}
