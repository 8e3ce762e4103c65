namespace Ecom.Fraud.Decisions;

/// <summary>Converts between probabilities and log-odds, in which independent evidence adds up.</summary>
internal static class LogOdds
{
    public static double From(double probability) => Math.Log(probability / (1 - probability));

    /// <remarks>The result is rounded, because the last digits of an exponential differ between machines.</remarks>
    public static double ToProbability(double logOdds) => Math.Round(1 / (1 + Math.Exp(-logOdds)), 6);
}
