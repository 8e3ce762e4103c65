using System.Diagnostics;
using Ecom.Storage.Jobs;
using Ecom.Storage.Redis;
using Microsoft.Extensions.Logging;

namespace Ecom.OnlineState;

/// <summary>
/// Repairs a generation whose latest writes Redis lost, or replaces it by filling a building generation and activating
/// it.
/// </summary>
/// <remarks>
/// Live messages are written to both generations during a rebuild. Rebuilt records carry the same message ids as live
/// ones, so a record that arrives both ways counts once. An interrupted rebuild resumes, and one whose data Redis lost
/// starts over.
/// </remarks>
/// <param name="generations">The generations.</param>
/// <param name="watch">Provides the version of this replica's definitions.</param>
/// <param name="epochs">Detects whether Redis has lost the rebuilt data.</param>
/// <param name="throttle">Throttles the rebuild in favour of live work.</param>
/// <param name="leases">The service's leases.</param>
/// <param name="logger">The logger.</param>
public abstract partial class RebuildJob(
    Generations generations, GenerationWatch watch, RedisEpoch epochs, RebuildThrottle throttle,
    Leases leases, ILogger logger)
    : LeasedJob("rebuild", TimeSpan.FromSeconds(1), leases, logger)
{
    /// <summary>
    /// The time for every replica to notice a change. A generation is filled this long after writes to it start, and
    /// deleted this long after reads stop.
    /// </summary>
    public static readonly TimeSpan Delay = TimeSpan.FromSeconds(4);

    // Message ids, which prevent a record that arrives both ways from counting twice, are retained for seven days.
    private static readonly TimeSpan _maxAge = TimeSpan.FromDays(6);

    private readonly ILogger _logger = logger;

    /// <inheritdoc />
    public override IReadOnlyList<string> Tables => ["generations"];

    /// <inheritdoc />
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        watch.Lost += Wake;
        return base.StartAsync(cancellationToken);
    }

    /// <summary>Repairs a generation in place by reapplying the recent records that Redis lost.</summary>
    /// <param name="lost">The generation.</param>
    /// <param name="epoch">The current Redis epoch.</param>
    /// <param name="cancellation">Cancels the repair, which is then retried.</param>
    /// <returns>
    /// The number of records applied, or null if the generation cannot be repaired and must be replaced.
    /// </returns>
    protected abstract Task<long?> RepairAsync(Generation lost, string epoch, CancellationToken cancellation);

    /// <summary>
    /// Waits for writers that may not know about the generation yet, then applies the recorded history from the resume
    /// point.
    /// </summary>
    /// <param name="building">The generation.</param>
    /// <param name="progress">Records progress. The fill must stop when it returns false.</param>
    /// <param name="cancellation">Cancels the fill, which is then resumed.</param>
    /// <returns>The number of records applied, or null if the fill did not finish.</returns>
    protected abstract Task<long?> FillAsync(
        Generation building, Func<RebuildProgress, Task<bool>> progress, CancellationToken cancellation);

    /// <summary>Compares entities in two generations while writes are blocked.</summary>
    /// <returns>How many were compared, and how many differed.</returns>
    protected abstract Task<(int Compared, int Differing)> CompareAsync(
        int active, int building, int limit, CancellationToken cancellation);

    /// <summary>Applies batches as fast as live work allows.</summary>
    /// <param name="batches">The batches to apply.</param>
    /// <param name="apply">Applies a batch and returns its number of records.</param>
    /// <param name="progress">
    /// Records the number of applied records and the last applied batch. It returns false to stop.
    /// </param>
    /// <param name="cancellation">The cancellation token.</param>
    /// <returns>The number of records applied, or null if it was stopped.</returns>
    protected Task<long?> ApplyBatchesAsync<T>(
        IAsyncEnumerable<T> batches,
        Func<T, Task<long>> apply,
        Func<long, T, Task<bool>> progress,
        CancellationToken cancellation) =>
        throttle.ApplyBatchesAsync(
            batches,
            apply,
            progress,
            () => RebuildThrottle.IsUrgent(generations.Active, generations.Building),
            cancellation);

    /// <inheritdoc />
    protected sealed override async Task RunAsync(CancellationToken cancellation)
    {
        if (!generations.Active.IsLost && generations.Building is null)
        {
            return;
        }

        RunAgain();
        var known = await generations.ListAsync(cancellation);
        if (known.Single(generation => generation.State == "active") is { IsLost: true } lost
            && await epochs.TryReadPrimariesAsync() is { IsShortOfMemory: false } reading)
        {
            await RecoverAsync(lost, known[0].Definitions, reading.Epoch, cancellation);
        }

        if (known.SingleOrDefault(generation => generation.State == "building") is { } building
            && building.AgeSeconds >= Delay.TotalSeconds)
        {
            await BuildAsync(building, cancellation);
        }
    }

    private async Task RecoverAsync(Generation lost, string definitions, string epoch, CancellationToken cancellation)
    {
        var startedAt = Stopwatch.GetTimestamp();
        var hasEarlierEpoch = lost.Epoch is not null && lost.Epoch != epoch;
        if (!hasEarlierEpoch || await RepairAsync(lost, epoch, cancellation) is not { } done)
        {
            // This does nothing if a generation is already building.
            await generations.BeginAsync(definitions, epoch, verify: 0, cancellation);
        }
        else if (await epochs.ReadAsync() == epoch && await generations.MarkRecoveredAsync(lost, epoch, cancellation))
        {
            LogCompleted(_logger, lost.Number, done, Stopwatch.GetElapsedTime(startedAt).TotalSeconds);
        }
    }

    private async Task BuildAsync(Generation building, CancellationToken cancellation)
    {
        if (building.Definitions != watch.Definitions)
        {
            // Throwing releases the lease.
            throw new InvalidOperationException(
                $"Generation {building.Number} has other definitions than this replica, and waits for one that has "
                + "them. If none runs, restart this one.");
        }

        // The age resets on every Redis restart, but the retention of message ids does not.
        if (building.ChangedAt.AddSeconds(building.AgeSeconds) - building.CreatedAt > _maxAge)
        {
            await generations.ReplaceAsync(building.Number, cancellation);
            LogTooOld(_logger, building.Number);
            return;
        }

        var startedAt = Stopwatch.GetTimestamp();
        var savedAt = Stopwatch.GetTimestamp();
        var filled = await FillAsync(building, ProgressAsync, cancellation);
        if (filled is not { } done
            || !await generations.AdvanceAsync(building, new RebuildProgress(done, done, Reached: null), cancellation))
        {
            return;
        }

        if (building.Verify > 0 && generations.Active is { IsLost: false } active)
        {
            var (compared, differing) = await CompareAsync(
                active.Number, building.Number, building.Verify, cancellation);
            await generations.RecordComparisonAsync(building.Number, compared, differing, cancellation);
        }

        // If Redis lost data since the first write, the watch records the new epoch and the generation is filled again.
        if (await epochs.ReadAsync() == building.Epoch && await generations.ActivateAsync(building, cancellation))
        {
            LogBuilt(_logger, building.Number, done, Stopwatch.GetElapsedTime(startedAt).TotalSeconds);
        }

        async Task<bool> ProgressAsync(RebuildProgress progress)
        {
            if (Stopwatch.GetElapsedTime(savedAt) < TimeSpan.FromSeconds(0.5))
            {
                return true;
            }

            savedAt = Stopwatch.GetTimestamp();
            return await generations.AdvanceAsync(building, progress, cancellation);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning, Message = "Generation {Generation} is too old to resume: starting over")]
    private static partial void LogTooOld(ILogger logger, int generation);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Generation {Generation} is recovered: the last {Count} records were reapplied in {Seconds} s")]
    private static partial void LogCompleted(ILogger logger, int generation, long count, double seconds);

    [LoggerMessage(
        Level = LogLevel.Information, Message = "Generation {Generation} is built from {Count} records in {Seconds} s")]
    private static partial void LogBuilt(ILogger logger, int generation, long count, double seconds);
}
