using Ecom.Fraud.Scoring;
using Ecom.Fraud.Storage;

namespace Ecom.Fraud.Endpoints;

/// <summary>A version in its role.</summary>
internal sealed record ModelResponse
{
    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    /// <summary>The name of the training algorithm.</summary>
    public required string Trainer { get; init; }

    /// <summary>The time at which it took this role.</summary>
    public required DateTimeOffset Since { get; init; }

    /// <summary>Time of the first and the last payment that it learnt from; null if it cannot be loaded.</summary>
    public required DateTimeOffset? LearntFrom { get; init; }

    /// <summary>The time of the last payment in its training data.</summary>
    public required DateTimeOffset? LearntTo { get; init; }

    /// <summary>The number of payments in its training data.</summary>
    public required long? Payments { get; init; }

    /// <summary>The number of frauds in its training data.</summary>
    public required long? Frauds { get; init; }

    public required DateTimeOffset? SuspendedAt { get; init; }

    public required string? SuspendedBecause { get; init; }

    public required string? SuspendedBy { get; init; }

    /// <summary>When a person let it decide again: the guard leaves it alone. Null if none did.</summary>
    public required DateTimeOffset? TrustedAt { get; init; }

    /// <summary>How the newest payments differ from what it learnt from; null until it was looked at.</summary>
    public required ModelDrift? Drift { get; init; }

    public static ModelResponse Of(ModelRole role, ServedModel? served) => new()
    {
        Version = role.Version,
        Trainer = role.Trainer,
        Since = role.Since,
        LearntFrom = served?.Model.TrainedOn.From,
        LearntTo = served?.Model.TrainedOn.To,
        Payments = served?.Model.TrainedOn.Rows,
        Frauds = served?.Model.TrainedOn.Frauds,
        SuspendedAt = role.SuspendedAt,
        SuspendedBecause = role.SuspendedBecause,
        SuspendedBy = role.SuspendedBy,
        TrustedAt = role.TrustedAt,
        Drift = role.ReadDrift(),
    };
}
