using Ecom.Contracts.Orders;
using Ecom.Ledger;

namespace Ecom.Analytics.Sales;

/// <summary>An order, edit, refund or cancellation as a row of <c>sales</c>.</summary>
internal sealed record Sale(string Kind, DateTimeOffset At, IReadOnlyList<LedgerEntry> Entries)
{
    public const string OrderKind = "order";
    public const string EditKind = "edit";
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

    public bool IsReversal => Kind is RefundKind or CancellationKind;

    public DateTimeOffset OrderedAt => (Order?.At ?? At).ToUniversalTime();

    public long SumNet(string kind) => Entries.Where(entry => entry.Kind == kind).Sum(entry => entry.Base.Net);

    public LedgerEntry[] GetProducts() => OrderLedger.Sum(Entries.Where(entry => entry.Kind == LedgerKinds.Product));
}
