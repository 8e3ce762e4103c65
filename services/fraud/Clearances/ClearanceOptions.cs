using System.ComponentModel.DataAnnotations;

namespace Ecom.Fraud.Clearances;

/// <summary>The <c>Fraud:Clearances</c> settings, which limit the effect of a false-positive outcome.</summary>
internal sealed class ClearanceOptions
{
    public const int MaxDays = 365;

    /// <summary>The number of days that a clearance lasts unless the analyst chooses. The default is 30.</summary>
    [Range(0, MaxDays)]
    public int Days { get; init; } = 30;

    /// <summary>A clearance covers up to this multiple of the largest cleared amount. The default is 3.</summary>
    [Range(1.0, 1_000.0)]
    public double MaxAmountFactor { get; init; } = 3;
}
