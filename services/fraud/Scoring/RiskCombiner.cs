using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Rules;

namespace Ecom.Fraud.Scoring;

/// <summary>Combines the results of the rules and the model.</summary>
/// <remarks>
/// A matching allow rule overrides everything. Otherwise the stricter decision and the higher score are used, and the
/// reasons of the stricter side come first. A model that would allow the payment adds no reasons.
/// </remarks>
internal static class RiskCombiner
{
    /// <summary>Decides a payment. The result depends only on the arguments.</summary>
    public static RiskResult Decide(RuleSet rules, PaymentFacts facts, CostPolicy policy, Assessment? model = null)
    {
        var byRules = rules.Evaluate(facts);
        var result = Combine(byRules, model);
        var loss = (policy.LossShare * (facts.Vector.GetValueOrDefault("amount") ?? 0)) + policy.DisputeFee;
        return result with
        {
            Decision = Decide(byRules, facts.Opinion),
            Risk = new() { Probability = result.Score, ExpectedLoss = (long)(result.Score * loss), Source = "rules" },
        };
    }

    /// <param name="byRules">The result of the rules.</param>
    /// <param name="model">The model's assessment, or null if the model was not used.</param>
    public static RiskResult Combine(RiskResult byRules, Assessment? model)
    {
        if (model is null || byRules.IsCleared)
        {
            return byRules;
        }

        var (prediction, score) = (model.Prediction, Math.Max(byRules.Score, model.Prediction.Score));
        if (prediction.Decision == FraudDecision.Allow)
        {
            return byRules with { Score = score };
        }

        var reasons = model.Reasons();
        return prediction.Decision > byRules.Decision
            ? new RiskResult(prediction.Decision, score, [.. reasons, .. byRules.Reasons])
            : byRules with { Score = score, Reasons = [.. byRules.Reasons, .. reasons] };
    }

    /// <summary>Returns only the combined decision, for a stored prediction whose reasons are not needed.</summary>
    /// <param name="byRules">The result of the rules.</param>
    /// <param name="prediction">The model's prediction, or null if the model was not used.</param>
    public static FraudDecision Decide(RiskResult byRules, ModelPrediction? prediction) =>
        prediction is null || byRules.IsCleared || prediction.Decision <= byRules.Decision
            ? byRules.Decision
            : prediction.Decision;
}
