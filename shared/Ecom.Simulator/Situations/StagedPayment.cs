namespace Ecom.Simulator.Situations;

/// <summary>A payment of a situation.</summary>
public sealed record StagedPayment
{
    /// <summary>Unique within a run.</summary>
    public required string PaymentId { get; init; }

    /// <summary>When it is tried.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>Who pays.</summary>
    public required Shopper Shopper { get; init; }

    /// <summary>Minor units.</summary>
    public required long Amount { get; init; }

    /// <summary>What the bank says if it is asked.</summary>
    public bool Succeeds { get; init; } = true;

    /// <summary>Whether the situation is about it: others only happen before it, or at the same time.</summary>
    public bool IsJudged { get; init; } = true;

    /// <summary>When the money goes back; null if it does not.</summary>
    public DateTimeOffset? RefundedAt { get; init; }

    /// <summary>When it becomes known as fraud; null if it does not.</summary>
    public DateTimeOffset? FraudKnownAt { get; init; }
}
