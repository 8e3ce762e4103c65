using System.ComponentModel.DataAnnotations;

namespace Ecom.Api.Training;

/// <summary>A summary of a model with its champion and challenger.</summary>
public sealed record ModelRow
{
    /// <summary>The model's name.</summary>
    public required string Name { get; init; }

    /// <summary>The highest version number.</summary>
    public required int LastVersion { get; init; }

    /// <summary>The version in service. Null if there is none.</summary>
    public int? Champion { get; init; }

    /// <summary>The version that is being compared with the champion. Null if there is none.</summary>
    public int? Challenger { get; init; }

    /// <summary>The last run that a data check stopped. Null if there is none, or a later run has succeeded.</summary>
    public Guid? StoppedRunId { get; init; }
}

/// <summary>A model with its history.</summary>
public sealed record ModelResponse
{
    public required string Name { get; init; }

    /// <summary>The highest version number.</summary>
    public required int LastVersion { get; init; }

    /// <summary>The version in service. Null if there is none.</summary>
    public int? Champion { get; init; }

    /// <summary>The version that is being compared with the champion. Null if there is none.</summary>
    public int? Challenger { get; init; }

    /// <summary>The last run that a data check stopped. Null if there is none, or a later run has succeeded.</summary>
    public Guid? StoppedRunId { get; init; }

    /// <summary>The promotions and rollbacks with their author and reason, newest first.</summary>
    public required IReadOnlyList<PromotionRow> Promotions { get; init; }

    /// <summary>The measurements of live quality, newest first.</summary>
    public required IReadOnlyList<OutcomesResponse> Outcomes { get; init; }
}

/// <summary>A row of <c>promotions</c>.</summary>
public sealed record PromotionRow
{
    public required string Model { get; init; }

    /// <summary>The version that was promoted.</summary>
    public required int Version { get; init; }

    /// <summary>The version that it replaced. Null if there was none.</summary>
    public int? PreviousVersion { get; init; }

    public required string Kind { get; init; }

    public required string PromotedBy { get; init; }

    public required string Reason { get; init; }

    public required DateTimeOffset PromotedAt { get; init; }
}

/// <summary>Live quality of a version over a window.</summary>
public sealed record OutcomesResponse
{
    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    public required DateTimeOffset From { get; init; }

    public required DateTimeOffset To { get; init; }

    /// <summary>The number of outcomes measured.</summary>
    public required int SampleSize { get; init; }

    /// <summary>The quality metrics by name.</summary>
    public required IReadOnlyDictionary<string, double> Metrics { get; init; }
}

/// <summary>A request to promote a version.</summary>
/// <example>{"version": 3, "reason": "It won the experiment."}</example>
public sealed record PromoteRequest
{
    /// <summary>The version to promote.</summary>
    public required int Version { get; init; }

    /// <summary>Whether all visitors get a recommendation model at once, without a gradual rollout.</summary>
    public bool Immediate { get; init; }

    /// <summary>The reason, which is stored in the audit trail.</summary>
    [Required]
    public string? Reason { get; init; }
}

/// <summary>A request to roll back to an earlier champion.</summary>
/// <example>{"reason": "The click rate fell after the last promotion."}</example>
public sealed record RollBackRequest
{
    /// <summary>The reason, which is stored in the audit trail.</summary>
    [Required]
    public string? Reason { get; init; }

    /// <summary>A version that was champion before, or null for the previous champion.</summary>
    public int? ToVersion { get; init; }
}

/// <summary>A comparison of a model's recent data with earlier data.</summary>
public sealed record DriftResult
{
    public const string Stable = "stable";
    public const string Drifting = "drift";
    public const string InsufficientData = "insufficient-data";

    /// <summary>The champion whose training data is the reference. Null if the reference is the weeks before.</summary>
    public int? Version { get; init; }

    /// <summary>The start of the recent data.</summary>
    public required DateTimeOffset From { get; init; }

    /// <summary>The end of the recent data.</summary>
    public required DateTimeOffset To { get; init; }

    /// <summary>The outcome: stable, drift or insufficient-data.</summary>
    public required string Status { get; init; }

    /// <summary>The outcome as a sentence.</summary>
    public required string Message { get; init; }

    /// <summary>The number of recent visitors or customers compared. For fraud, it is the number of payments.</summary>
    public required int SampleSize { get; init; }

    /// <summary>The features, ordered by their value relative to their threshold, highest first.</summary>
    public IReadOnlyList<FeatureDrift> Features { get; init; } = [];
}

/// <summary>The drift of one feature.</summary>
/// <param name="Name">The feature's name.</param>
/// <param name="Value">The population stability index.</param>
/// <param name="Threshold">The index above which the feature has drifted, for samples of these sizes.</param>
/// <param name="Change">The largest change, as a sentence.</param>
public sealed record FeatureDrift(string Name, double Value, double Threshold, string? Change = null);
