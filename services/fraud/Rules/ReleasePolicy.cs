using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;

namespace Ecom.Fraud.Rules;

/// <summary>Decides whether a bank result may release a held payment.</summary>
internal static class ReleasePolicy
{
    // Rules that accept a confirmed address as the explanation, as for a household, give fewer points with it.
    private const double MinAttackPoints = 3;

    /// <summary>Returns the decision that applies, of those before and after the bank's result.</summary>
    public static RiskResult Choose(RuleSet rules, BankResult bank, RiskResult before, RiskResult after)
    {
        if (after.Decision >= before.Decision)
        {
            return after;
        }

        if (bank.Succeeded == false)
        {
            return before.StepUp ? after : before;
        }

        // Stolen cards are sold with their codes and addresses, so the card that works in a test passes both checks.
        var isAttack = bank.ThreeDsResult != "authenticated" && !after.IsCleared
            && after.Reasons.Where(IsReuseOrDeclines).Sum(reason => reason.Contribution) >= MinAttackPoints;
        return isAttack ? before with { StepUp = false } : after;

        bool IsReuseOrDeclines(FraudReason reason) =>
            rules.Rules.Any(rule => rule.Code == reason.Code && rule.Rule.Group is "sharing" or "declines");
    }
}
