using Ecom.Api.Fraud;
using Ecom.Console.Components;
using Ecom.Contracts.Fraud;

namespace Ecom.Console.Fraud.Payments;

/// <summary>Names the decision on a payment, and what it turned out to be.</summary>
internal static class PaymentText
{
    extension(DecisionSummary payment)
    {
        /// <summary>The level, with the probability if the shop's own frauds have calibrated it.</summary>
        public string Risk => Format.Words(payment.RiskLevel)
            + (payment.Calibrated ? $" ({Format.Percent(payment.Probability, 1)})" : "");

        public bool IsSteppedUp => payment.StepUpState is "pending" or "abandoned";

        /// <summary>Whether the bank declined a payment that would otherwise be held, so that no order waits.</summary>
        public bool IsDeclinedHold => payment.Decision == FraudDecision.Review && payment.Succeeded == false;

        public string Status =>
            payment.IsDeclinedHold ? "Declined" : NameStatus(payment.Decision, payment.IsSteppedUp);

        public Tone Tone => payment switch
        {
            _ when payment.IsDeclinedHold => Tone.Neutral,
            _ when payment.IsSteppedUp => Tone.Info,
            { Decision: FraudDecision.Block } => Tone.Bad,
            { Decision: FraudDecision.Review } => Tone.Warning,
            _ => Tone.Good,
        };

        public string? Outcome => payment.Fraud switch { true => "Fraud", false => "Genuine", null => null };
    }

    public static string NameStatus(FraudDecision decision, bool stepUp) => stepUp
        ? "Stepped up"
        : decision switch { FraudDecision.Block => "Blocked", FraudDecision.Review => "Held", _ => "Allowed" };
}
