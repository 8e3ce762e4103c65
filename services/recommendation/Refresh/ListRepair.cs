using Ecom.OnlineState;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Visitors;
using Generation = Ecom.Api.Recommendation.Generation;

namespace Ecom.Recommendation.Refresh;

/// <summary>
/// Saves checkpoints of the served lists, and after a Redis crash recomputes only the lists written since the last one.
/// The caller must hold the lease of <see cref="RefreshJob"/>.
/// </summary>
internal sealed partial class ListRepair(
    RecentWriteStore recent,
    CheckpointStore checkpoints,
    GenerationStore generations,
    ImportedVisitorStore imported,
    ListUpdater updater,
    CurrentModel model,
    TimeProvider clock,
    ILogger<ListRepair> logger)
{
    private const int BatchSize = 500;
    private static readonly TimeSpan _interval = TimeSpan.FromSeconds(10);

    private (long? Generation, string Epoch, long At)? _saved;

    /// <summary>Saves a checkpoint if the lists are current, or repairs them if they are behind.</summary>
    /// <param name="served">The served generation; null if there is none.</param>
    /// <param name="epoch">The current epoch of Redis.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <returns>False if all lists must be rebuilt.</returns>
    public async Task<bool> TryRecoverAsync(Generation? served, string epoch, CancellationToken cancellation)
    {
        if (served is not null
            && await checkpoints.GetStatusAsync(GetKey(served), CompactList.FindRedisEpoch(served.Epoch), epoch)
                is { State: not CheckpointState.Current } status)
        {
            return status.State == CheckpointState.Behind
                && await TryReplayAsync(served, status.Position, epoch, cancellation);
        }

        await SaveCheckpointAsync(served, epoch, cancellation);
        return true;
    }

    private async Task SaveCheckpointAsync(Generation? served, string epoch, CancellationToken cancellation)
    {
        if (_saved is { } saved
            && (saved.Generation, saved.Epoch) == (served?.Number, epoch)
            && clock.GetElapsedTime(saved.At) < _interval)
        {
            return;
        }

        // Also without a generation, because adding a position deletes old rows.
        var position = await recent.AddPositionAsync(cancellation);
        if (served is null || await checkpoints.TrySaveAsync(GetKey(served), position, epoch))
        {
            _saved = (served?.Number, epoch, clock.GetTimestamp());
        }
    }

    private async Task<bool> TryReplayAsync(
        Generation lost, long position, string epoch, CancellationToken cancellation)
    {
        if (await recent.ReadSinceAsync(position, cancellation) is not { } written)
        {
            return false;
        }

        // Until this replica has loaded the model, the repair is left to a later run.
        if (model.Served?.Generation.Number == lost.Number)
        {
            var visitors = written.ToLookup(write => write.Imported, write => write.Visitor);
            await imported.AddAsync([.. visitors[true]], cancellation);
            foreach (var batch in visitors[false].Chunk(BatchSize))
            {
                await updater.BuildAsync(batch, cancellation);
            }

            await generations.MarkRecoveredAsync(lost.Number, CompactList.VersionedEpoch(epoch), cancellation);
            LogRepaired(lost.Number, written.Count);

            // Without a checkpoint of the new epoch, another crash would require a full rebuild.
            await SaveCheckpointAsync(lost, epoch, cancellation);
        }

        return true;
    }

    private static string GetKey(Generation generation) => $"recommendation:position:{generation.Number}";

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "Redis restarted: generation {Generation} was recovered by rebuilding {Visitors} visitors")]
    private partial void LogRepaired(long generation, int visitors);
}
