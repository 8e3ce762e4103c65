using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Rules;

namespace Ecom.Fraud.Replay;

/// <summary>What the active and the offered rules decide on the same past payments.</summary>
internal sealed record RuleComparison
{
    private const int MaxExamplesOfKind = 4;

    /// <summary>The time of the first tested payment, or null if there is none.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>The time of the last tested payment, or null if there is none.</summary>
    public DateTimeOffset? To { get; init; }

    /// <summary>False if the test reached its time limit before its last payment.</summary>
    public bool Complete { get; init; } = true;

    /// <summary>The number of tested payments.</summary>
    public int Payments { get; init; }

    /// <summary>The number of these payments that are known to be fraud.</summary>
    public int Frauds { get; init; }

    /// <summary>The number of payments whose newer features were estimated from the stored payments.</summary>
    public int Recomputed { get; init; }

    /// <summary>The results of the active rules.</summary>
    public RuleTotals Current { get; init; } = new();

    /// <summary>The results of the offered rules.</summary>
    public RuleTotals Offered { get; init; } = new();

    /// <summary>A few payments of each kind of changed decision.</summary>
    public IReadOnlyList<ChangedPayment> Examples { get; init; } = [];

    public RuleComparison With(PastPayment payment, RiskResult current, RiskResult offered, bool isRecomputed)
    {
        var reasons = (offered.Decision > current.Decision ? offered : current).Reasons;
        var example = new ChangedPayment(
            payment.PaymentId, current.Decision, offered.Decision, payment.FraudNow,
            reasons.Count > 0 ? reasons[0].Text : null);
        var isShown = current.Decision != offered.Decision && MaxExamplesOfKind > Examples.Count(
            one => (one.Current, one.Offered, one.Fraud) == (example.Current, example.Offered, example.Fraud));
        return this with
        {
            From = From ?? payment.AttemptedAt,
            To = payment.AttemptedAt,
            Payments = Payments + 1,
            Frauds = Frauds + (payment.FraudNow == true ? 1 : 0),
            Recomputed = Recomputed + (isRecomputed ? 1 : 0),
            Current = Current.With(current.Decision, payment.FraudNow),
            Offered = Offered.With(offered.Decision, payment.FraudNow),
            Examples = isShown ? [.. Examples, example] : Examples,
        };
    }
}

/// <summary>The results of one set of rules, together with the model's prediction of that time.</summary>
internal sealed record RuleTotals
{
    /// <summary>The number of blocked payments.</summary>
    public int Blocked { get; init; }

    /// <summary>The number of payments held for review.</summary>
    public int Held { get; init; }

    /// <summary>The number of blocked or held payments that are known to be fraud.</summary>
    public int Caught { get; init; }

    /// <summary>The number of blocked or held payments that are known to be genuine.</summary>
    public int FalsePositives { get; init; }

    public RuleTotals With(FraudDecision decision, bool? fraud) => decision == FraudDecision.Allow ? this : new()
    {
        Blocked = Blocked + (decision == FraudDecision.Block ? 1 : 0),
        Held = Held + (decision == FraudDecision.Review ? 1 : 0),
        Caught = Caught + (fraud == true ? 1 : 0),
        FalsePositives = FalsePositives + (fraud == false ? 1 : 0),
    };
}

/// <summary>A payment on which the two sets of rules disagree.</summary>
/// <param name="PaymentId">The payment.</param>
/// <param name="Current">The decision of the active rules.</param>
/// <param name="Offered">The decision of the offered rules.</param>
/// <param name="Fraud">Whether it is known to be fraud. Null if it has no label.</param>
/// <param name="Reason">The main reason for the stricter decision.</param>
internal sealed record ChangedPayment(
    string PaymentId, FraudDecision Current, FraudDecision Offered, bool? Fraud, string? Reason);
