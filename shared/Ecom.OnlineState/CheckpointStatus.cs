using Ecom.Storage.Redis;

namespace Ecom.OnlineState;

/// <summary>The state of a service's data in Redis.</summary>
public enum CheckpointState
{
    /// <summary>The epoch has not changed, so nothing is lost.</summary>
    Current,

    /// <summary>Only writes after the checkpoints may be lost. The service can replay them.</summary>
    Behind,

    /// <summary>A primary has no valid checkpoint, or evicted keys. The service must rebuild everything.</summary>
    Missing,

    /// <summary>Cluster slots moved, which invalidates all checkpoints. The service must rebuild everything.</summary>
    Resharded,
}

/// <summary>The state of a service's data in Redis and, if it is behind, where the replay starts.</summary>
/// <param name="State">The state.</param>
/// <param name="Position">The lowest position on any primary; 0 unless the data is behind.</param>
/// <param name="MaxPosition">
/// The highest position on any primary; 0 unless the data is behind. A database that has not reached it was restored
/// from a backup.
/// </param>
public sealed record CheckpointStatus(CheckpointState State, long Position = 0, long MaxPosition = 0)
{
    /// <summary>Decides the state.</summary>
    /// <param name="dataEpoch">The epoch in which the data was last complete; null if there is none.</param>
    /// <param name="redisEpoch">The current epoch.</param>
    /// <param name="checkpoints">The checkpoint of each primary; null for a primary that has none.</param>
    internal static CheckpointStatus Evaluate(
        string? dataEpoch, string redisEpoch, IReadOnlyList<Checkpoint?> checkpoints)
    {
        // A checkpoint says nothing about evicted keys, which can be of any age.
        if (dataEpoch is null || EpochId.Parse(redisEpoch).HasEvictedSince(dataEpoch))
        {
            return new(CheckpointState.Missing);
        }

        if (dataEpoch == redisEpoch)
        {
            return new(CheckpointState.Current);
        }

        if (EpochId.Parse(dataEpoch).SlotLayout != EpochId.Parse(redisEpoch).SlotLayout)
        {
            return new(CheckpointState.Resharded);
        }

        long[] positions =
        [
            .. checkpoints.OfType<Checkpoint>()
                .Where(checkpoint => checkpoint.IsValid(dataEpoch, redisEpoch))
                .Select(checkpoint => checkpoint.Position),
        ];
        return positions.Length > 0 && positions.Length == checkpoints.Count
            ? new(CheckpointState.Behind, positions.Min(), positions.Max())
            : new(CheckpointState.Missing);
    }
}
