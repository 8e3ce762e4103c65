using System.Text.Json.Serialization;

namespace Ecom.OnlineState;

/// <summary>
/// A generation is one complete copy of a service's online state in Redis. It is stored as a row of the table
/// <c>generations</c>.
/// </summary>
public sealed record Generation
{
    /// <summary>The generation's number, starting at 1. It is part of the Redis keys.</summary>
    public required int Number { get; init; }

    /// <summary>One of "active", "building", "retired" or "dropped".</summary>
    public required string State { get; init; }

    /// <summary>The version of the definitions that it was built with.</summary>
    public required string Definitions { get; init; }

    /// <summary>Whether Redis lost part of its data, so that values read from it may be too small.</summary>
    public bool IsLost => LostAt is not null;

    /// <summary>When a data loss was detected, or null if there was none.</summary>
    public DateTimeOffset? LostAt { get; init; }

    /// <summary>
    /// The number of records that a rebuild has written so far, in the same unit as <see cref="Expected"/>.
    /// </summary>
    public required long Done { get; init; }

    /// <summary>The number of records that a rebuild must write, or null while it is unknown.</summary>
    public long? Expected { get; init; }

    /// <summary>
    /// The estimated seconds until the rebuild ends at its recent rate. Null if none is running or there is no
    /// estimate.
    /// </summary>
    public double? SecondsLeft { get; init; }

    /// <summary>The number of entities compared with the previous generation, if verification was requested.</summary>
    public int? Compared { get; init; }

    /// <summary>The number of compared entities that were not identical.</summary>
    public int? Differing { get; init; }

    /// <summary>When the generation was created.</summary>
    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>When its state last changed or its rebuild was restarted.</summary>
    public required DateTimeOffset ChangedAt { get; init; }

    /// <summary>The seconds since the last change, by the database's clock, which all replicas share.</summary>
    public required double AgeSeconds { get; init; }

    /// <summary>
    /// The <see cref="Storage.Redis.RedisEpoch"/> of its data, or null if Redis was down when it was created.
    /// </summary>
    [JsonIgnore]
    public string? Epoch { get; init; }

    /// <summary>
    /// The point from which an interrupted rebuild resumes, or null to start over. The job defines its format.
    /// </summary>
    /// <remarks>It may name a customer, so it is cleared when the rebuild ends.</remarks>
    [JsonIgnore]
    public string? Reached { get; init; }

    /// <summary>
    /// The number of entities to compare with the previous generation before switching, or 0 for none.
    /// </summary>
    [JsonIgnore]
    public int Verify { get; init; }
}

/// <summary>The progress of a rebuild.</summary>
/// <param name="Done">The number of records written.</param>
/// <param name="Expected">The number of records to write, or null while it is unknown.</param>
/// <param name="Reached">The point to resume from after an interruption, or null to keep the previous one.</param>
public readonly record struct RebuildProgress(long Done, long? Expected, string? Reached);
