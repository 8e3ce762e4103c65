namespace Ecom.Fraud.Decisions;

/// <summary>Records the state of a decision as a revision.</summary>
internal static class DecisionRevisionExtensions
{
    extension(DecisionRevision)
    {
        public static DecisionRevision From(Decision decision, BankResult result, DateTimeOffset at) => new()
        {
            At = at,
            Result = result,
            Decision = decision.Action,
            StepUp = decision.StepUp,
            Score = decision.Score,
            Risk = decision.Risk,
            Reasons = decision.Reasons,
        };
    }
}
