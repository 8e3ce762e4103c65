using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Screening;

namespace Ecom.Fraud.Replay;

/// <summary>A replay's input for one payment: the assessment request, and what the bank would report.</summary>
internal sealed record ReplayedCheckout
{
    public required AssessRequest Request { get; init; }

    /// <summary>Whether the payment is only counted, without a decision.</summary>
    public bool Backfill { get; init; }

    /// <summary>The result that arrives after the assessment, or null if none does.</summary>
    public BankResult? Bank { get; init; }

    /// <summary>The result after a step-up, or null if the checkout cannot ask for 3-D Secure.</summary>
    public BankResult? BankAfterStepUp { get; init; }
}

/// <summary>A decision in the replay output, after the bank's result.</summary>
/// <param name="PaymentId">The payment.</param>
/// <param name="Decision">Allow, Review or Block.</param>
/// <param name="SteppedUp">Whether the customer was asked for 3-D Secure.</param>
/// <param name="Risk">The probability and threshold.</param>
/// <param name="Reasons">The reason codes, contributions and texts, strongest first.</param>
internal sealed record ReplayedDecision(
    string PaymentId, string Decision, bool SteppedUp, FraudRisk? Risk, IReadOnlyList<string> Reasons)
{
    public static ReplayedDecision From(string paymentId, RiskResult result) => new(
        paymentId,
        result.Decision.ToString(),
        result.StepUp,
        result.Risk,
        [
            .. result.Reasons.Select(reason =>
                FormattableString.Invariant($"{reason.Code}{reason.Contribution: +0.0; -0.0}: {reason.Text}")),
        ]);
}
