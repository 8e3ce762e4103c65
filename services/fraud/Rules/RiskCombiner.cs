using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Scoring;

namespace Ecom.Fraud.Rules;

/// <summary>Turns the evidence of the rules and the model into a decision.</summary>
/// <remarks>
/// A matching allow rule overrides everything. Otherwise the stricter decision and the higher score are used, and the
/// reasons of the stricter side come first. The two probabilities are not added, because they rest on the same facts.
/// </remarks>
internal static class RiskCombiner
{
    private const string Authentication = "authentication";

    /// <summary>Decides a payment. The result depends only on the arguments.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="facts">The payment, with the model's prediction if there is one.</param>
    /// <param name="policy">The costs.</param>
    /// <param name="model">The source of the model's reasons, or null if they are not needed.</param>
    public static RiskResult Decide(RuleSet rules, PaymentFacts facts, CostPolicy policy, Assessment? model = null)
    {
        var amount = (long)(facts.Vector.GetValueOrDefault("amount") ?? 0);
        var isAuthenticated = facts.Vector.GetValueOrDefault(PaymentVector.Authenticated) >= 1;
        var byRules = rules.Evaluate(facts, policy.ReviewThreshold(amount, isAuthenticated));
        if (byRules.Decision == FraudDecision.Block && facts.HasWeakCard
            && rules.Evaluate(facts.WithoutCard()).Decision != FraudDecision.Block)
        {
            byRules = byRules with { Decision = FraudDecision.Review };
        }

        var isCleared = byRules.Action == RuleAction.Allow;
        var estimate = rules.IsGraded ? byRules.Probability : (double?)null;
        var byModel = isCleared ? null : GetOpinion(facts, policy, isAuthenticated);
        var modelLeads = byModel is not null && (byModel.Decision == byRules.Decision
            ? byModel.Score > byRules.Probability
            : byModel.Decision > byRules.Decision);
        var (decision, probability, threshold) = !modelLeads
            ? (byRules.Decision, byRules.Probability, byRules.Threshold)
            : (byModel!.Decision, byModel.Score, byModel.Decision == FraudDecision.Block
                ? policy.BlockThreshold(amount)
                : policy.PricedThreshold(amount, isAuthenticated));

        bool PassingWouldRelease() => byRules.Decision == FraudDecision.Allow
            || rules.Evaluate(Authenticate(facts), policy.ReviewThreshold(amount, isAuthenticated: true))
                is { Decision: FraudDecision.Allow };
        var canStepUp = !isCleared && decision != FraudDecision.Block && CanStepUp(facts) && PassingWouldRelease();
        threshold = canStepUp ? Math.Min(threshold, policy.StepUpThreshold(amount)) : threshold;
        var stepUp = canStepUp && (decision == FraudDecision.Review || probability > threshold);

        var modelStops = byModel?.Decision > FraudDecision.Allow;
        var modelReasons = modelStops || (stepUp && modelLeads)
            ? model?.Reasons(rules.GetFeatures(byRules.Reasons)) ?? []
            : [];
        var modelIsStricter = byModel?.Decision > byRules.Decision;
        var modelStepsUp = stepUp && decision == FraudDecision.Allow && modelLeads;
        var reasons = modelIsStricter || modelStepsUp
            ? Rank(modelReasons.Concat(byRules.Reasons), byModel!, estimate)
            : byRules.Reasons.Concat(modelReasons.Where(reason => reason.Code != Assessment.OverallCode));
        var isStopped = decision != FraudDecision.Allow || stepUp;
        reasons = isStopped || isCleared
            ? reasons.OrderBy(reason => reason.Contribution < 0)
            : reasons.Where(reason => reason.Contribution is null || (reason.Contribution > 0 && byRules.Points > 0));
        if (!isStopped && byModel is not null
            && ReviewBudget.ExplainSkipped(byModel.Score, policy, amount, isAuthenticated) is { } skipped)
        {
            reasons = reasons.Prepend(skipped);
        }

        var modelScore = Math.Max(byModel?.Score ?? 0, modelStops ? rules.ReviewAt : 0);
        return new RiskResult(decision, Math.Max(byRules.Score, modelScore), [.. reasons])
        {
            IsCleared = isCleared,
            StepUp = stepUp,
            Risk = new FraudRisk
            {
                Probability = probability,
                Level = RiskLevel.From(probability, decision),
                Calibrated = modelLeads,
                ExpectedLoss = (long)Math.Round(probability * policy.Loss(amount, isAuthenticated)),
                Threshold = modelLeads || byRules.Action == RuleAction.Score ? Math.Round(threshold, 6) : null,
                Source = modelLeads ? "model" : "rules",
                LiabilityShift = isAuthenticated,
            },
        };
    }

    // Orders reasons by the log-odds that they added. Rules with weights have none to compare.
    private static IEnumerable<FraudReason> Rank(
        IEnumerable<FraudReason> reasons, ModelPrediction model, double? estimate) => estimate is not { } byRules
        ? reasons
        : reasons.OrderByDescending(reason => ModelReasons.Includes(reason)
            ? reason.Contribution ?? (LogOdds.From(model.Score) - LogOdds.From(byRules))
            : Math.Max(0, reason.Contribution ?? 0));

    // Returns the prediction as it counts, or null if it does not.
    private static ModelPrediction? GetOpinion(PaymentFacts facts, CostPolicy policy, bool isAuthenticated) =>
        facts.Opinion switch
        {
            _ when facts.ClearedReasons.Contains(ModelReasons.Prefix) => null,

            // A model learns that frauds come back with the same address, and cannot tell its owner from the thief.
            _ when facts.IsOwnerOfMisusedMailbox => null,
            { Decision: FraudDecision.Allow } when isAuthenticated => null,
            { Decision: FraudDecision.Block } opinion when facts.HasWeakCard =>
                opinion with { Decision = FraudDecision.Review },
            var opinion => opinion,
        };

    private static bool CanStepUp(PaymentFacts facts) =>
        facts.CanStepUp && !facts.Texts.ContainsKey(Authentication)
        && facts.Texts.Keys.Any(name => name.StartsWith("card", StringComparison.Ordinal));

    private static PaymentFacts Authenticate(PaymentFacts facts) =>
        new BankResult { ThreeDsResult = "authenticated" }.ApplyTo(facts);
}
