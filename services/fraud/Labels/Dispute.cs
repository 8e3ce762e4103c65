using Ecom.Contracts.Payments;
using Ecom.Shops.Cleaning;

namespace Ecom.Fraud.Labels;

/// <summary>The newest state of a dispute, an early fraud warning or a refund for fraud.</summary>
internal sealed record Dispute
{
    /// <summary>The columns of a label. Earlier releases stored no category or status.</summary>
    public const string Columns = """
        position, payment_id, dispute_id, coalesce(category, case when fraud then 'fraud' else 'other' end) as category,
        coalesce(status, 'open') as status, reason, known_at
        """;

    /// <summary>The position of its label.</summary>
    public long Position { get; init; }

    /// <summary>The disputed payment.</summary>
    public required string PaymentId { get; init; }

    /// <summary>The sender's id of the dispute, or null if it sent none.</summary>
    public required string? DisputeId { get; init; }

    /// <summary>Either fraud or other.</summary>
    public required string Category { get; init; }

    /// <summary>One of warning, inquiry, open, won, lost, closed and refunded.</summary>
    public required string Status { get; init; }

    /// <summary>The reason as it was sent.</summary>
    public required string? Reason { get; init; }

    /// <summary>When this state became known.</summary>
    public required DateTimeOffset KnownAt { get; init; }

    /// <summary>Whether it says that the payment is fraud, and has not been won or closed.</summary>
    public bool ClaimsFraud => Category == "fraud" && Status is not ("won" or "closed");

    // Providers date every state with the dispute's creation, so the time alone cannot order them.
    private int Stage => Status switch { "warning" => 0, "inquiry" => 1, "open" => 2, _ => 3 };

    public static Dispute From(PaymentDisputed message) => new()
    {
        PaymentId = message.PaymentId,
        DisputeId = message.DisputeId,
        Category = message.Category ?? DisputeTerms.InferCategory(message.Reason, message.Status),
        Status = message.Status ?? "open",
        Reason = message.Reason,
        KnownAt = message.DisputedAt,
    };

    public string DescribeObjection() => $"The payment {PaymentId} was reported as fraud (status: {Status}). To call "
        + "it genuine anyway, override the dispute (overrideDispute).";

    /// <summary>Returns whether two reports of a payment are states of the same matter.</summary>
    public bool IsSameAs(Dispute other) => (Status, other.Status) switch
    {
        ("refunded", _) or (_, "refunded") => Status == other.Status,

        // A warning has an id of its own, but is settled by the dispute for fraud that follows it.
        ("warning", _) or (_, "warning") => Category == other.Category,
        _ => DisputeId is null || other.DisputeId is null || DisputeId == other.DisputeId,
    };

    /// <summary>Returns whether this state comes after another one. A closed inquiry can become a chargeback.</summary>
    public bool Follows(Dispute other) => Stage == other.Stage || (Status, other.Status) is ("closed", "open")
        ? KnownAt > other.KnownAt
        : Stage > other.Stage;
}
