using Ecom.Fraud.Clearances;

namespace Ecom.Fraud.Alerts;

/// <summary>An analyst's conclusion about an alert or case.</summary>
/// <param name="Outcome">One of the <see cref="Alerts.Outcome"/> values.</param>
/// <param name="Note">The analyst's comment.</param>
/// <param name="ClearForDays">How long a false positive clears its customers, or null for the default.</param>
internal sealed record Verdict(string Outcome, string? Note, int? ClearForDays = null)
{
    public static string DaysRequirement =>
        $"Must be 0 to {ClearanceOptions.MaxDays}, and needs the outcome false_positive.";

    public bool OverrideDispute { get; init; }

    public bool HasValidDays => ClearForDays is null
        || (Outcome == Alerts.Outcome.FalsePositive && ClearForDays is >= 0 and <= ClearanceOptions.MaxDays);
}
