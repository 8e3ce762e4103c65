namespace Ecom.Fraud.Alerts;

/// <summary>The outcomes with which alerts and cases are closed.</summary>
internal static class Outcome
{
    public const string ConfirmedFraud = "confirmed_fraud";
    public const string Suspected = "suspected";
    public const string FalsePositive = "false_positive";
    public const string Inconclusive = "inconclusive";

    /// <summary>The author of an outcome that follows from a bank result or a won dispute, and is no verdict.</summary>
    public const string ByBank = "bank-result";

    public static IReadOnlyList<string> All { get; } = [ConfirmedFraud, Suspected, FalsePositive, Inconclusive];

    /// <summary>Returns the fraud label for an outcome, or null if the outcome is not conclusive.</summary>
    public static bool? ToLabel(string outcome) => outcome switch
    {
        ConfirmedFraud => true,
        FalsePositive => false,
        _ => null,
    };

    /// <summary>Returns the state of an alert that is closed with the outcome.</summary>
    public static string ToAlertState(string outcome) => ToLabel(outcome) switch
    {
        true => AlertState.Confirmed,
        false => AlertState.Dismissed,
        null => AlertState.Closed,
    };
}

internal static class AlertState
{
    public const string Open = "open";
    public const string Confirmed = "confirmed";
    public const string Dismissed = "dismissed";

    /// <summary>Closed without a conclusive outcome.</summary>
    public const string Closed = "closed";

    public static IReadOnlyList<string> All { get; } = [Open, Confirmed, Dismissed, Closed];
}
