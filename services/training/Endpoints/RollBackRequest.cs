using System.ComponentModel.DataAnnotations;

namespace Ecom.Training.Endpoints;

/// <summary>Where to roll back to.</summary>
/// <example>{"reason": "The click rate fell after the last promotion."}</example>
internal sealed record RollBackRequest
{
    /// <summary>Why; kept in the audit trail.</summary>
    [Required]
    public string? Reason { get; init; }

    /// <summary>A version that was champion; null for the one before the present.</summary>
    public int? ToVersion { get; init; }
}
