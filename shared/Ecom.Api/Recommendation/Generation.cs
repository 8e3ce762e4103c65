using System.Text.Json.Serialization;

namespace Ecom.Api.Recommendation;

/// <summary>One full set of lists.</summary>
public sealed record Generation
{
    /// <summary>The sequential number of the generation.</summary>
    [JsonPropertyName("generation")]
    public required long Number { get; init; }

    /// <summary>The version of the model.</summary>
    public required int ModelVersion { get; init; }

    public required string Trainer { get; init; }

    public required string ArtefactPath { get; init; }

    public required string ArtefactSha256 { get; init; }

    public required string State { get; init; }

    /// <summary>The last visitor whose list has been written.</summary>
    public required string CustomerCursor { get; init; }

    /// <summary>The number of customer lists written.</summary>
    public required int Customers { get; init; }

    /// <summary>Customers and browsers whose lists are written; null if none were counted.</summary>
    [JsonIgnore]
    public int? Visitors { get; init; }

    /// <summary>The number of product lists written.</summary>
    public required int Products { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    public DateTimeOffset? SwitchedAt { get; init; }

    public string? Error { get; init; }

    /// <summary>The number of the rollout that the lists were built for. They are "kept" while it runs.</summary>
    public int? Rollout { get; init; }

    /// <summary>The model's learnt weights of the event kinds as JSON, or null if it has none.</summary>
    [JsonIgnore]
    public string? EventWeights { get; init; }

    /// <summary>The Redis epoch in which the lists were started or repaired, or null before that.</summary>
    [JsonIgnore]
    public string? Epoch { get; init; }
}
