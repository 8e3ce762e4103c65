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
    ILogger<ListRepair> logger) : RepairInPlace(checkpoints, clock)
{
    private const int BatchSize = 500;

    /// <summary>Saves a checkpoint if the lists are current, or repairs them if they are behind.</summary>
    /// <param name="served">The served generation; null if there is none.</param>
    /// <param name="epoch">The current epoch of Redis.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <returns>False if all lists must be rebuilt.</returns>
    public async Task<bool> TryRecoverAsync(Generation? served, string epoch, CancellationToken cancellation)
    {
        var canRepair = true;
        var key = served is null ? null : $"recommendation:position:{served.Number}";
        var dataEpoch = served is null ? null : CompactList.FindRedisEpoch(served.Epoch);
        await RecoverAsync(key, dataEpoch, epoch, RepairAsync, cancellation);
        return canRepair;

        async Task<bool> RepairAsync(CheckpointStatus status)
        {
            var written = status.State == CheckpointState.Behind
                ? await recent.ReadSinceAsync(status.Position, cancellation)
                : null;
            canRepair = written is not null;

            // Until this replica has loaded the model, the repair is left to a later run.
            if (written is null || model.Served?.Generation.Number != served!.Number)
            {
                return false;
            }

            var visitors = written.ToLookup(write => write.Imported, write => write.Visitor);
            await imported.AddAsync([.. visitors[true]], cancellation);
            foreach (var batch in visitors[false].Chunk(BatchSize))
            {
                await updater.BuildAsync(batch, cancellation);
            }

            await generations.MarkRecoveredAsync(served.Number, CompactList.VersionedEpoch(epoch), cancellation);
            LogRepaired(served.Number, written.Count);
            return true;
        }
    }

    protected override Task<long> AddPositionAsync(CancellationToken cancellation) =>
        recent.AddPositionAsync(cancellation);

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "Redis restarted: generation {Generation} was recovered by rebuilding {Visitors} visitors")]
    private partial void LogRepaired(long generation, int visitors);
}
