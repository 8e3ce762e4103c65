using Ecom.Contracts.Fraud;
using Ecom.Fraud.Rules;

namespace Ecom.Fraud.Scoring;

/// <summary>Combines the results of the rules and the model.</summary>
/// <remarks>
/// A matching allow rule overrides everything. Otherwise the stricter decision and the higher score are used, and the
/// reasons of the stricter side come first. A model that would allow the payment adds no reasons.
/// </remarks>
internal static class Judgement
{
    /// <param name="byRules">The result of the rules.</param>
    /// <param name="model">The model's assessment, or null if the model was not used.</param>
    public static Verdict Of(Verdict byRules, Assessment? model)
    {
        if (model is null || byRules.IsCleared)
        {
            return byRules;
        }

        var (opinion, score) = (model.Opinion, Math.Max(byRules.Score, model.Opinion.Score));
        if (opinion.Decision == FraudDecision.Allow)
        {
            return byRules with { Score = score };
        }

        var reasons = model.Reasons();
        return opinion.Decision > byRules.Decision
            ? new Verdict(opinion.Decision, score, [.. reasons, .. byRules.Reasons])
            : byRules with { Score = score, Reasons = [.. byRules.Reasons, .. reasons] };
    }

    /// <summary>Returns only the combined decision, for a stored prediction whose reasons are not needed.</summary>
    /// <param name="byRules">The result of the rules.</param>
    /// <param name="opinion">The model's prediction, or null if the model was not used.</param>
    public static FraudDecision DecisionOf(Verdict byRules, ModelOpinion? opinion) =>
        opinion is null || byRules.IsCleared || opinion.Decision <= byRules.Decision
            ? byRules.Decision
            : opinion.Decision;
}
