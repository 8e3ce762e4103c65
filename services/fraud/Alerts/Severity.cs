using Ecom.Contracts.Fraud;
using Ecom.Shops.Tables;

namespace Ecom.Fraud.Alerts;

/// <summary>Computes the severity of alerts.</summary>
internal static class Severity
{
    // The number of payments from which an alert is one step more severe.
    private const int ManyOccurrences = 10;

    // The score from which an alert for a review has medium severity.
    private const double MediumScore = 0.7;

    /// <summary>
    /// Returns low for a review, medium for a review with a high score, and high for a block. Many payments and a large
    /// amount each add one level.
    /// </summary>
    /// <param name="decision">The strictest decision among the alert's payments.</param>
    /// <param name="score">The highest score.</param>
    /// <param name="occurrences">The number of payments.</param>
    /// <param name="amountAtRisk">The amount in minor units of the base currency.</param>
    /// <param name="currency">The base currency.</param>
    /// <param name="options">The severity thresholds.</param>
    public static FraudSeverity Compute(
        FraudDecision decision,
        double score,
        int occurrences,
        long amountAtRisk,
        string currency,
        AlertOptions options)
    {
        var largeAmount = options.LargeAmount ?? 1_000 * Currencies.MinorUnitsPerEuro(currency);
        var steps = decision == FraudDecision.Block ? 2 : score >= MediumScore ? 1 : 0;
        steps += occurrences >= ManyOccurrences ? 1 : 0;
        steps += amountAtRisk >= largeAmount ? 1 : 0;
        return (FraudSeverity)Math.Min(steps, (int)FraudSeverity.Critical);
    }

    /// <summary>Returns the severity as it is written in routing keys.</summary>
    public static string Format(FraudSeverity severity) => severity.ToString().ToLowerInvariant();
}
