using System.Diagnostics;
using Ecom.ServiceDefaults.Jobs;
using Ecom.ServiceDefaults.Storage;
using Microsoft.Extensions.Logging;

namespace Ecom.ServiceDefaults.Online;

/// <summary>
/// Completes a generation that Redis lost the end of, or replaces it: fills a building generation and makes it the
/// active one.
/// </summary>
/// <remarks>
/// Live messages are written to both generations meanwhile. What is filled carries the message ids of the live ones, so
/// what comes both ways counts once. A rebuild that died goes on where it was; one whose data Redis lost begins again.
/// </remarks>
/// <param name="generations">The generations.</param>
/// <param name="watch">Knows the definitions that this replica has.</param>
/// <param name="epochs">Tells whether Redis still has what was filled.</param>
/// <param name="pace">Gives way to live work.</param>
/// <param name="leases">The service's leases.</param>
/// <param name="logger">Where progress is logged.</param>
public abstract partial class RebuildJob(
    Generations generations, GenerationWatch watch, RedisEpoch epochs, RebuildPace pace, Leases leases, ILogger logger)
    : LeasedJob("rebuild", TimeSpan.FromSeconds(1), leases, logger)
{
    /// <summary>
    /// How long a generation is written, or no longer read, before it is filled, or deleted: every replica has noticed.
    /// </summary>
    public static readonly TimeSpan Delay = TimeSpan.FromSeconds(4);

    // Message ids, which keep what comes both ways from counting twice, are kept for seven days.
    private static readonly TimeSpan _longest = TimeSpan.FromDays(6);

    private readonly ILogger _logger = logger;

    /// <inheritdoc />
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        watch.Lost += Wake;
        return base.StartAsync(cancellationToken);
    }

    /// <summary>
    /// Puts what was recorded lately into a generation that came back without its last moments, in place.
    /// </summary>
    /// <param name="lost">The generation.</param>
    /// <param name="epoch">The epoch of Redis now.</param>
    /// <param name="cancellation">Ends it; it is called again.</param>
    /// <returns>What was put in; null if that would not make it whole: it is replaced.</returns>
    protected abstract Task<long?> CompleteAsync(Generation lost, string epoch, CancellationToken cancellation);

    /// <summary>
    /// Waits for every writer that may not know the generation, then puts in what was recorded, from where it had come.
    /// </summary>
    /// <param name="building">The generation.</param>
    /// <param name="progress">Notes how far it is; stop when it answers false.</param>
    /// <param name="cancellation">Ends it; it is called again.</param>
    /// <returns>What was put in; null if it could not be filled to the end.</returns>
    protected abstract Task<long?> FillAsync(
        Generation building, Func<RebuildProgress, Task<bool>> progress, CancellationToken cancellation);

    /// <summary>Compares entities of two generations while nobody writes.</summary>
    /// <returns>How many were compared, and how many differed.</returns>
    protected abstract Task<(int Compared, int Differing)> CompareAsync(
        int active, int building, int limit, CancellationToken cancellation);

    /// <summary>Puts in group after group, as fast as live work allows.</summary>
    /// <param name="groups">What is to be put in.</param>
    /// <param name="putIn">Puts a group in and says how many records it had.</param>
    /// <param name="progress">
    /// Notes how many records are in, and the last group of them; answers false when the rest is not wanted.
    /// </param>
    /// <param name="cancellation">Ends it.</param>
    /// <returns>How many records were put in; null if it was stopped.</returns>
    protected Task<long?> PutInAsync<T>(
        IAsyncEnumerable<T> groups,
        Func<T, Task<long>> putIn,
        Func<long, T, Task<bool>> progress,
        CancellationToken cancellation) =>
        pace.PutInAsync(
            groups,
            putIn,
            progress,
            () => RebuildPace.IsUrgent(generations.Active, generations.Building),
            cancellation);

    /// <inheritdoc />
    protected sealed override async Task RunAsync(CancellationToken cancellation)
    {
        if (!generations.Active.IsLost && generations.Building is null)
        {
            return;
        }

        var known = await generations.ListAsync(cancellation);
        if (known.Single(generation => generation.State == "active") is { IsLost: true } lost
            && await epochs.TryReadAsync() is { } epoch)
        {
            await RecoverAsync(lost, epoch, cancellation);
        }

        if (known.SingleOrDefault(generation => generation.State == "building") is { } building
            && building.AgeSeconds >= Delay.TotalSeconds)
        {
            await BuildAsync(building, cancellation);
        }
    }

    private async Task RecoverAsync(Generation lost, string epoch, CancellationToken cancellation)
    {
        var began = Stopwatch.GetTimestamp();
        var hasEarlierLife = lost.Epoch is not null && lost.Epoch != epoch;
        if (!hasEarlierLife || await CompleteAsync(lost, epoch, cancellation) is not { } done)
        {
            // Nothing if one is building already.
            await generations.BeginAsync(lost.Definitions, epoch, verify: 0, cancellation);
        }
        else if (await epochs.ReadAsync() == epoch && await generations.KeepAsync(lost, epoch, cancellation))
        {
            LogCompleted(_logger, lost.Number, done, Stopwatch.GetElapsedTime(began).TotalSeconds);
        }
    }

    private async Task BuildAsync(Generation building, CancellationToken cancellation)
    {
        if (building.Definitions != watch.Definitions)
        {
            // A failure gives the lease back.
            throw new InvalidOperationException(
                $"Generation {building.Number} has other definitions than this replica, and waits for one that has "
                + "them. If none runs, restart this one.");
        }

        // Its age starts again with every restart of Redis; its ids do not.
        if (building.ChangedAt.AddSeconds(building.AgeSeconds) - building.CreatedAt > _longest)
        {
            await generations.ReplaceAsync(building.Number, cancellation);
            LogTooOld(_logger, building.Number);
            return;
        }

        var began = Stopwatch.GetTimestamp();
        var noted = Stopwatch.GetTimestamp();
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
            await generations.NoteComparisonAsync(building.Number, compared, differing, cancellation);
        }

        // A loss since the first write to it: the watch notes the new epoch, and it is filled again.
        if (await epochs.ReadAsync() == building.Epoch && await generations.ActivateAsync(building, cancellation))
        {
            LogBuilt(_logger, building.Number, done, Stopwatch.GetElapsedTime(began).TotalSeconds);
        }

        async Task<bool> ProgressAsync(RebuildProgress progress)
        {
            if (Stopwatch.GetElapsedTime(noted) < TimeSpan.FromSeconds(0.5))
            {
                return true;
            }

            noted = Stopwatch.GetTimestamp();
            return await generations.AdvanceAsync(building, progress, cancellation);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning, Message = "Generation {Generation} was begun too long ago to resume: starting again")]
    private static partial void LogTooOld(ILogger logger, int generation);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Generation {Generation} is whole again: the last {Count} records were applied again in {Seconds} s")]
    private static partial void LogCompleted(ILogger logger, int generation, long count, double seconds);

    [LoggerMessage(
        Level = LogLevel.Information, Message = "Generation {Generation} is built from {Count} records in {Seconds} s")]
    private static partial void LogBuilt(ILogger logger, int generation, long count, double seconds);
}
