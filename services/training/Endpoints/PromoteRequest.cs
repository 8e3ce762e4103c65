using System.ComponentModel.DataAnnotations;

namespace Ecom.Training.Endpoints;

/// <summary>Which version to promote.</summary>
/// <example>{"version": 3, "reason": "It won the experiment."}</example>
internal sealed record PromoteRequest
{
    /// <summary>The version to promote.</summary>
    public required int Version { get; init; }

    /// <summary>Why; kept in the audit trail.</summary>
    [Required]
    public string? Reason { get; init; }
}
