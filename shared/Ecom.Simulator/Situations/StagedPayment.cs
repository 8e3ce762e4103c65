namespace Ecom.Simulator.Situations;

/// <summary>A payment of a situation.</summary>
public sealed record StagedPayment
{
    /// <summary>Unique within a run.</summary>
    public required string PaymentId { get; init; }

    /// <summary>The time of the attempt.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The payer.</summary>
    public required Shopper Shopper { get; init; }

    /// <summary>Minor units.</summary>
    public required long Amount { get; init; }

    /// <summary>Whether the bank would authorise the payment.</summary>
    public bool Succeeds { get; init; } = true;

    /// <summary>Whether the payment counts in the evaluation. Other payments are history or background.</summary>
    public bool IsEvaluated { get; init; } = true;

    /// <summary>When the payment is refunded; null if it is not.</summary>
    public DateTimeOffset? RefundedAt { get; init; }

    /// <summary>When it becomes known as fraud; null if it does not.</summary>
    public DateTimeOffset? FraudKnownAt { get; init; }
}
