using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Decisions;

/// <summary>Puts a risk into a word, which claims no more than points that nobody has calibrated can support.</summary>
internal static class RiskLevel
{
    /// <summary>Selects whether the probability of the decision <c>d</c> is calibrated.</summary>
    public const string CalibratedColumn = "coalesce((d.risk ->> 'calibrated')::boolean, false) as calibrated";

    private const double HighFrom = 0.5;
    private const double ElevatedFrom = 0.05;

    /// <summary>Returns low, elevated or high. A held payment is never low, and a blocked one is high.</summary>
    public static string From(double probability, FraudDecision decision) =>
        decision == FraudDecision.Block || probability >= HighFrom ? "high"
        : decision == FraudDecision.Review || probability >= ElevatedFrom ? "elevated"
        : "low";
}
