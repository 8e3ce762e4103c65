using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults.Storage;

namespace Ecom.Recommendation.Jobs;

/// <summary>
/// Keeps a position in Redis next to the served lists, and after a crash of Redis makes again only what was
/// written since. For whoever holds the lease of <see cref="RefreshJob"/>.
/// </summary>
internal sealed partial class ListRepair(
    RecentWrites recent,
    RedisEpoch epochs,
    GenerationStore generations,
    ImportedVisitors imported,
    Reactions reactions,
    CurrentModel model,
    TimeProvider clock,
    ILogger<ListRepair> logger)
{
    private const int BatchSize = 500;
    private static readonly TimeSpan _interval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan _lifetime = TimeSpan.FromDays(3);

    private (long? Generation, string Epoch, long At)? _noted;

    /// <summary>Notes a new position, if one is due.</summary>
    /// <param name="whole">The served generation, of which nothing is lost; null if none is served.</param>
    /// <param name="epoch">The epoch of Redis in which that was found.</param>
    /// <param name="cancellation">Ends it.</param>
    public async Task KeepPositionAsync(Generation? whole, string epoch, CancellationToken cancellation)
    {
        if (_noted is { } noted
            && (noted.Generation, noted.Epoch) == (whole?.Number, epoch)
            && clock.GetElapsedTime(noted.At) < _interval)
        {
            return;
        }

        var position = await recent.AddPositionAsync(cancellation);
        if (whole is null || await epochs.TryNoteAsync(KeyOf(whole), position, _lifetime, epoch))
        {
            _noted = (whole?.Number, epoch, clock.GetTimestamp());
        }
    }

    /// <summary>Makes a generation whole in a new epoch of Redis, as soon as this replica has its model.</summary>
    /// <returns>False if too much may be missing: all lists must be made again.</returns>
    public async Task<bool> TryAsync(Generation lost, string epoch, CancellationToken cancellation)
    {
        if (await epochs.FindNotedAsync(KeyOf(lost)) is not { } noted
            || CompactList.InEpoch(noted.Epoch) != lost.Epoch
            || await recent.ReadSinceAsync(noted.Number, cancellation) is not { } written)
        {
            return false;
        }

        if (model.Served?.Generation.Number == lost.Number)
        {
            var visitors = written.ToLookup(write => write.Imported, write => write.Visitor);
            await imported.AddAsync([.. visitors[true]], cancellation);
            foreach (var batch in visitors[false].Chunk(BatchSize))
            {
                await reactions.MakeAsync(batch, cancellation);
            }

            await generations.MarkWholeAsync(lost.Number, CompactList.InEpoch(epoch), cancellation);
            LogRepaired(lost.Number, written.Count);

            // At once: until then another crash would cost all lists.
            await KeepPositionAsync(lost, epoch, cancellation);
        }

        return true;
    }

    private static string KeyOf(Generation generation) => $"recommendation:position:{generation.Number}";

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "Redis restarted: generation {Generation} is whole again after {Visitors} visitors were made again")]
    private partial void LogRepaired(long generation, int visitors);
}
