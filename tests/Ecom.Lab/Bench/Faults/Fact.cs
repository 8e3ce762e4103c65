namespace Ecom.Lab.Bench.Faults;

/// <summary>The kind of an event in the stream.</summary>
internal enum FactKind
{
    /// <summary>Accepted, and counted nowhere.</summary>
    Page,
    View,
    Cart,
    Order,
    Cancellation,
    Refund,
    Payment,
    Dispute,
    Identification,
}

/// <summary>A line of an order.</summary>
/// <param name="Product">Product id.</param>
/// <param name="Quantity">Units.</param>
/// <param name="Price">The unit price in minor units.</param>
internal readonly record struct FactLine(string Product, int Quantity, long Price);

/// <summary>The effect of an accepted event, which the services must count exactly once.</summary>
internal sealed record Fact
{
    public required FactKind Kind { get; init; }

    public string? Customer { get; init; }

    public string? Visitor { get; init; }

    /// <summary>Number of the order, refund or payment.</summary>
    public string? Reference { get; init; }

    /// <summary>The number of the refunded order.</summary>
    public string? Order { get; init; }

    public IReadOnlyList<FactLine> Lines { get; init; } = [];

    /// <summary>Minor units.</summary>
    public long Amount { get; init; }

    public string? Card { get; init; }

    public string? Device { get; init; }

    /// <summary>Whether the bank declined the payment.</summary>
    public bool Declined { get; init; }

    /// <summary>Whether a bot sent the event, so that it is stored but not counted.</summary>
    public bool Robot { get; init; }

    /// <summary>Whether the event is backfill, which is counted but raises no alert.</summary>
    public bool Backfill { get; init; }
}

/// <summary>A serialized event and its expected effect.</summary>
/// <param name="MessageId">The sender's id.</param>
/// <param name="Json">The event's bytes; the same on every attempt.</param>
/// <param name="Fact">The expected effect; null if the event must be rejected.</param>
internal sealed record PlannedEvent(string MessageId, ReadOnlyMemory<byte> Json, Fact? Fact);
