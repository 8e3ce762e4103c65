using System.ComponentModel.DataAnnotations;
using System.Text.Json;

namespace Ecom.Training.Endpoints;

/// <summary>What to train.</summary>
/// <example>{"trainer": "als", "options": {"factors": 128}, "reason": "Try more factors."}</example>
internal sealed record StartRunRequest
{
    /// <summary>Name of the trainer.</summary>
    [Required]
    public string? Trainer { get; init; }

    /// <summary>Options that differ from the trainer's defaults.</summary>
    public JsonElement? Options { get; init; }

    /// <summary>Why; default "manual".</summary>
    public string? Reason { get; init; }

    /// <summary>Id to give the run, so that a repeated request starts nothing twice.</summary>
    public Guid? RunId { get; init; }
}
