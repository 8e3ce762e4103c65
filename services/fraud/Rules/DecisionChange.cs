using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Rules;

/// <summary>Payments whose decision would have been another.</summary>
internal sealed record DecisionChange
{
    /// <summary>The decision that was made.</summary>
    public required FraudDecision From { get; init; }

    /// <summary>The decision with this rule.</summary>
    public required FraudDecision To { get; init; }

    /// <summary>The number of payments.</summary>
    public long Payments { get; init; }

    /// <summary>Of those, known fraud by now.</summary>
    public long Frauds { get; init; }

    /// <summary>Of those, known as genuine by now.</summary>
    public long Genuine { get; init; }

    /// <summary>Of those, nothing is known yet.</summary>
    public long Unlabelled { get; init; }

    /// <summary>Minor units of the base currency.</summary>
    public long Amount { get; init; }

    public DecisionChange With(PastPayment payment) => this with
    {
        Payments = Payments + 1,
        Frauds = Frauds + (payment.FraudNow == true ? 1 : 0),
        Genuine = Genuine + (payment.FraudNow == false ? 1 : 0),
        Unlabelled = Unlabelled + (payment.FraudNow is null ? 1 : 0),
        Amount = Amount + payment.BaseAmount,
    };
}
