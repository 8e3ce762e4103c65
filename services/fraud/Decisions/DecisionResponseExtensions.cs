namespace Ecom.Fraud.Decisions;

/// <summary>Creates the response for a decision.</summary>
internal static class DecisionResponseExtensions
{
    extension(DecisionResponse)
    {
        public static DecisionResponse From(Decision decision) => From(decision, decision.Facts);
    }

    private static DecisionResponse From(Decision decision, PaymentFacts facts) => new()
    {
        PaymentId = decision.PaymentId,
        OtherIds = decision.OtherIds,
        ReportedBy = decision.Reporters,
        Decision = decision.Action,
        Score = decision.Score,
        Risk = decision.Risk,
        StepUp = decision.StepUp,
        ClearedReasons = decision.ClearedReasons,
        Reasons = decision.Reasons,
        DecidedBy = decision.DecidedBy,
        Model = decision.Prediction,
        Policy = decision.Policy,
        Fallback = decision.Fallback,
        Challenger = decision.Challenger,
        DecidedAt = decision.DecidedAt,
        AttemptedAt = decision.AttemptedAt,
        Arrival = decision.Arrival,
        Backfill = decision.Backfill,
        AlertId = decision.AlertId,
        Features = facts.Vector,
        Texts = facts.Texts,
        Listed = decision.Listed,
        Shadow = decision.Shadow,
        TraceId = decision.TraceId,
        Degraded = decision.Degraded,
        DegradedBecause = decision.DegradedBecause,
        Revisions = decision.Revisions,
    };
}
