using System.ComponentModel.DataAnnotations;

namespace Ecom.Fraud.Clearances;

/// <summary>The <c>Fraud:Clearances</c> settings, which limit the effect of a false-positive outcome.</summary>
internal sealed class ClearanceOptions
{
    public const int MaxDays = 365;

    /// <summary>
    /// How long a false-positive outcome clears its customers, unless the analyst chooses. With 0, it does not.
    /// </summary>
    [Range(0, MaxDays)]
    public int Days { get; init; } = 30;

    /// <summary>A clearance covers payments up to this multiple of the largest cleared amount.</summary>
    [Range(1.0, 1_000.0)]
    public double MaxAmountFactor { get; init; } = 3;
}
