using Ecom.Contracts.Payments;
using Ecom.Shops.Cleaning;

namespace Ecom.Fraud.Labels;

/// <summary>Reads disputes from messages, and orders their states.</summary>
internal static class DisputeExtensions
{
    extension(Dispute dispute)
    {
        // Providers date every state with the dispute's creation, so the time alone cannot order them.
        private int Stage => dispute.Status switch { "warning" => 0, "inquiry" => 1, "open" => 2, _ => 3 };

        public static Dispute From(PaymentDisputed message) => new()
        {
            PaymentId = message.PaymentId,
            DisputeId = message.DisputeId,
            Category = message.Category ?? DisputeTerms.InferCategory(message.Reason, message.Status),
            Status = message.Status ?? "open",
            Reason = message.Reason,
            KnownAt = message.DisputedAt,
        };

        public string DescribeObjection() =>
            $"The payment {dispute.PaymentId} was reported as fraud (status: {dispute.Status}). To call "
            + "it genuine anyway, override the dispute (overrideDispute).";

        /// <summary>Returns whether two reports of a payment are states of the same matter.</summary>
        public bool IsSameAs(Dispute other) => (dispute.Status, other.Status) switch
        {
            ("refunded", "refunded") => dispute.Category == other.Category,
            ("refunded", _) or (_, "refunded") => dispute.DisputeId is not null && dispute.DisputeId == other.DisputeId,

            // A warning has an id of its own. Only a chargeback settles it, because an inquiry can just lapse.
            ("warning", "inquiry" or "closed") or ("inquiry" or "closed", "warning") => false,
            ("warning", _) or (_, "warning") => dispute.Category == other.Category,
            _ => dispute.DisputeId is null || other.DisputeId is null || dispute.DisputeId == other.DisputeId,
        };

        /// <summary>Returns whether this state follows another. A closed inquiry can become a chargeback.</summary>
        public bool Follows(Dispute other) =>
            dispute.Stage == other.Stage || (dispute.Status, other.Status) is ("closed", "open")
                ? dispute.KnownAt > other.KnownAt
                : dispute.Stage > other.Stage;
    }
}
