using Ecom.Storage.Redis;
using StackExchange.Redis;

namespace Ecom.OnlineState;

/// <summary>
/// Saves checkpoints on every Redis primary, and uses them to find out how much data was lost in a crash or failover.
/// </summary>
/// <remarks>Keys are given without a hash tag. In a cluster, the store appends one for each primary.</remarks>
public sealed class CheckpointStore(IConnectionMultiplexer redis, RedisEpoch epochs)
{
    // Shorter than the seven days for which message ids keep replayed events from counting twice.
    private static readonly TimeSpan _timeToLive = TimeSpan.FromDays(3);

    /// <summary>Saves a checkpoint. Every write before the position must have completed.</summary>
    /// <param name="key">The key of the checkpoint.</param>
    /// <param name="position">A point in the service's own history.</param>
    /// <param name="epoch">The epoch in which the data is complete. Nothing is saved in any other epoch.</param>
    /// <returns>Whether every primary saved it.</returns>
    public async Task<bool> TrySaveAsync(string key, long position, string epoch) =>
        await epochs.TryReadPrimariesAsync() is { } reading
        && reading.Epoch == epoch
        && await TrySaveAsync(key, position, reading);

    /// <summary>Returns the state of the data that a checkpoint covers.</summary>
    /// <param name="key">The key of the checkpoint.</param>
    /// <param name="dataEpoch">The epoch in which the data was last complete; null if there is none.</param>
    /// <param name="redisEpoch">The current epoch.</param>
    /// <exception cref="RedisException">Redis, or a primary of its cluster, cannot be reached.</exception>
    public async Task<CheckpointStatus> GetStatusAsync(string key, string? dataEpoch, string redisEpoch)
    {
        // The checkpoints are loaded only if the epochs alone do not decide the state.
        var status = CheckpointStatus.Evaluate(dataEpoch, redisEpoch, []);
        return status.State == CheckpointState.Missing
            ? CheckpointStatus.Evaluate(dataEpoch, redisEpoch, await LoadAsync(key, await epochs.ReadPrimariesAsync()))
            : status;
    }

    /// <summary>
    /// Records in the checkpoints that a replay begins, so that another crash is evaluated correctly. Data that is
    /// incremented needs this; data that is overwritten does not.
    /// </summary>
    /// <returns>False if the data is no longer <see cref="CheckpointState.Behind"/>.</returns>
    internal async Task<bool> TryBeginRepairAsync(string key, string dataEpoch, string redisEpoch)
    {
        var reading = await epochs.ReadPrimariesAsync();
        var checkpoints = await LoadAsync(key, reading);
        if (CheckpointStatus.Evaluate(dataEpoch, redisEpoch, checkpoints).State != CheckpointState.Behind)
        {
            return false;
        }

        await Task.WhenAll(reading.Primaries.Zip(checkpoints, async (primary, checkpoint) =>
        {
            var marked = new Checkpoint(checkpoint!.Position, dataEpoch, redisEpoch, await primary.IsStrictAsync());
            await redis.GetDatabase().StringSetAsync(
                key + primary.Suffix, marked.ToString(), expiry: null, keepTtl: true);
        }));
        return true;
    }

    /// <summary>Saves a checkpoint in the epoch of a reading that the caller already has.</summary>
    internal async Task<bool> TrySaveAsync(string key, long position, EpochReading reading)
    {
        var checkpoint = new Checkpoint(position, reading.Epoch);
        return reading.IsSettled
            && (await Task.WhenAll(reading.Primaries.Select(primary => TrySaveAsync(key, checkpoint, primary))))
                .All(isSaved => isSaved);
    }

    /// <summary>Returns the checkpoint of each primary, or null for a primary that has none.</summary>
    internal Task<Checkpoint?[]> LoadAsync(string key, EpochReading reading) =>
        Task.WhenAll(reading.Primaries.Select(primary => LoadAsync(key, primary)));

    private async Task<Checkpoint?> LoadAsync(string key, RedisPrimary primary) =>
        Checkpoint.Parse(await redis.GetDatabase().StringGetAsync(key + primary.Suffix));

    private async Task<bool> TrySaveAsync(string key, Checkpoint checkpoint, RedisPrimary primary)
    {
        // The first checkpoint of an epoch waits until the file cannot contain half a transaction of an earlier one.
        var isFileChecked = await LoadAsync(key, primary) is { RepairEpoch: null } previous
            && previous.Epoch == checkpoint.Epoch;
        if (!isFileChecked && !await primary.TryEnsureCleanFileAsync())
        {
            if (primary.ReportsPersistence)
            {
                return false;
            }

            // The file can never be checked, but the position still reveals a database that has gone back in time.
            checkpoint = checkpoint with { Epoch = Checkpoint.NoEpoch };
        }

        return await primary.TrySetAsync(key + primary.Suffix, checkpoint.ToString(), _timeToLive);
    }
}
