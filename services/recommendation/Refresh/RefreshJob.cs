using System.Data.Common;
using System.Diagnostics;
using Ecom.Hosting.Telemetry;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Rollouts;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Artefacts;
using Ecom.Storage.Jobs;
using Ecom.Storage.Redis;
using Microsoft.Extensions.Options;
using StackExchange.Redis;

namespace Ecom.Recommendation.Refresh;

/// <summary>
/// Builds a requested generation and then serves it. A generation has a list for every customer and recently seen
/// browser, and similar products for every product. Progress is saved after each batch, so any replica can resume. Data
/// that Redis lost is repaired immediately if possible, and otherwise rebuilt from scratch.
/// </summary>
internal sealed partial class RefreshJob(
    GenerationStore generations,
    RolloutStore rollouts,
    VisitorStore visitors,
    ListStore lists,
    ListBuilder builder,
    StateEncoder encoder,
    ListThrottle throttle,
    ListRepair repair,
    RedisErasureStore erasure,
    RedisEpoch epochs,
    ArtefactCache artefacts,
    IOptions<RecommendationOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<RefreshJob> logger)
    : LeasedJob("refresh", TimeSpan.FromSeconds(1), leases, logger)
{
    private const int BatchSize = 500;

    // How often all lists are recomputed with the same model.
    private static readonly TimeSpan _refreshInterval = TimeSpan.FromHours(6);

    // A rollout's build holds up the regular refresh, but should survive a restart of training.
    private static readonly TimeSpan _maxRolloutRetry = TimeSpan.FromHours(1);

    private string? _erasedIn;
    private bool _hasRetriedFailed;
    private (Generation? Progress, DateTimeOffset Since) _failing;

    public override IReadOnlyList<string> Tables => ["generations", "rollouts"];

    // Each run saves a checkpoint, and an old one cannot be replayed from.
    protected override TimeSpan MaxInterval => TimeSpan.FromSeconds(20);

    protected override TimeSpan IdleInterval => TimeSpan.FromMinutes(1);

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (await epochs.TryReadPrimariesAsync() is not { } reading)
        {
            return;
        }

        await DropOldAsync(cancellation);
        if (!_hasRetriedFailed)
        {
            await generations.RetryFailedAsync(cancellation);
            _hasRetriedFailed = true;
        }

        // A restart may bring back erased customers, so it is handled even while memory is short.
        if (reading.IsShortOfMemory && reading.HasSameRuns(_erasedIn))
        {
            return;
        }

        var redisEpoch = reading.Epoch;
        var epoch = CompactList.VersionedEpoch(redisEpoch);
        var current = await generations.ReadCurrentAsync(cancellation);
        var isLost = !await repair.TryRecoverAsync(current, redisEpoch, cancellation);

        // Without a generation, there is no way to detect that Redis has reverted to older data.
        if ((isLost || current is null) && redisEpoch != _erasedIn)
        {
            await erasure.EraseAgainAsync(cancellation);
            _erasedIn = redisEpoch;
        }

        if (isLost)
        {
            await generations.PostponeRolloutAsync(cancellation);
        }

        var requested = await generations.ReadRequestedAsync(cancellation)
            ?? (current is null ? null : await RequestIfNeededAsync(current, isLost, cancellation));
        if (requested is not null && !reading.IsShortOfMemory)
        {
            await BuildAsync(
                requested.Epoch == epoch ? requested : await generations.StartAsync(requested, epoch, cancellation),
                isUrgent: isLost || current is null,
                cancellation);
        }
    }

    private async Task BuildAsync(Generation requested, bool isUrgent, CancellationToken cancellation)
    {
        using var span = Telemetry.Source.StartActivity("refresh lists");
        span?.SetTag("ecom.model.version", requested.ModelVersion);
        try
        {
            await span.WatchAsync(WriteAndSwitchAsync(requested, isUrgent, cancellation));
        }
        catch (Exception error) when (requested.Rollout is not null && !cancellation.IsCancellationRequested
            && error is not (DbException or RedisException or RedisTimeoutException))
        {
            _failing = _failing.Progress == requested ? _failing : (requested, clock.GetUtcNow());
            if (clock.GetUtcNow() - _failing.Since < _maxRolloutRetry)
            {
                throw;
            }

            await FailAsync(requested, error, cancellation);
        }
    }

    private async Task FailAsync(Generation requested, Exception error, CancellationToken cancellation)
    {
        Activity.Current.Fail(error);
        await generations.FailAsync(requested.Number, error.Message, cancellation);
        LogFailed(requested.ModelVersion, error.Message);
        if (requested.Rollout is { } rollout)
        {
            await rollouts.EndAsync(
                rollout, RolloutStates.RolledBack, $"Its lists cannot be built. {error.Message}", cancellation);
        }
    }

    private async Task WriteAndSwitchAsync(Generation requested, bool isUrgent, CancellationToken cancellation)
    {
        var started = Stopwatch.GetTimestamp();
        ModelWithIds model;
        try
        {
            model = await ModelLoader.LoadAsync(artefacts, requested, cancellation);
        }
        catch (InvalidDataException error)
        {
            await FailAsync(requested, error, cancellation);
            return;
        }

        if (await WritePersonalListsAsync(requested, model, isUrgent, cancellation) is not { } written)
        {
            return;
        }

        await WriteSimilarListsAsync(requested, model, cancellation);
        if (!await generations.SaveProgressAsync(
                written with { CustomerCursor = string.Empty, Products = model.ProductIds.Count }, cancellation)
            || await ReadEpochAsync() != requested.Epoch
            || !await (requested.Rollout is null
                ? generations.SwitchAsync(requested.Number, clock.GetUtcNow(), cancellation)
                : rollouts.StartAsync(requested, cancellation)))
        {
            return;
        }

        var elapsed = Stopwatch.GetElapsedTime(started);
        Telemetry.RefreshDuration.Record(elapsed.TotalSeconds);
        LogRefreshed(requested.Number, requested.ModelVersion, written.Customers, model.ProductIds.Count, elapsed);
    }

    private async Task<string?> ReadEpochAsync() =>
        await epochs.TryReadAsync() is { } epoch ? CompactList.VersionedEpoch(epoch) : null;

    // Returns null if another version has been requested in the meantime or Redis has lost data.
    private async Task<Generation?> WritePersonalListsAsync(
        Generation requested, ModelWithIds model, bool isUrgent, CancellationToken cancellation)
    {
        var written = requested;
        var size = ListThrottle.MinBatchSize;
        while (await ReadEpochAsync() == requested.Epoch)
        {
            var seenSince = clock.GetUtcNow() - options.Value.SessionLifetime;
            var read = await visitors.ReadAfterAsync(written.CustomerCursor, seenSince, size, cancellation);
            if (read.Visitors.Count == 0)
            {
                return written;
            }

            throttle.Begin();
            var began = Stopwatch.GetTimestamp();
            VisitorValue[] built =
            [
                .. read.Visitors.Select(history =>
                    new VisitorValue(history.Visitor, read.Sequence, builder.Build(history, read.Sequence, model))),
            ];
            var elapsed = Stopwatch.GetElapsedTime(began);
            await lists.WriteListsAsync(requested.Number, built);

            // Also restores what Redis lost.
            await lists.WriteStatesAsync(read.Visitors.Select(history => encoder.Encode(history, read.Sequence)));
            await erasure.EraseAgainAsync(read, cancellation);
            written = written with
            {
                CustomerCursor = read.Visitors[^1].Visitor,
                Customers = written.Customers + read.Visitors.Count(history => Visitor.IsCustomer(history.Visitor)),
                Visitors = (written.Visitors ?? 0) + built.Length,
            };
            if (!await generations.SaveProgressAsync(written, cancellation))
            {
                return null;
            }

            size = ListThrottle.NextBatchSize(built.Length, elapsed);
            await Task.Delay(isUrgent ? TimeSpan.Zero : throttle.PauseAfter(elapsed), cancellation);
        }

        return null;
    }

    // Similar products depend only on the model and on the length of a list, which stands in for its sequence number.
    // So the served lists of the same model are copied, which saves scoring every product against every other.
    private async Task WriteSimilarListsAsync(Generation requested, ModelWithIds model, CancellationToken cancellation)
    {
        var length = ListSettings.SimilarLength;
        var served = await generations.ReadCurrentAsync(cancellation);
        var isSame = (served?.ArtefactSha256, served?.Epoch) == (requested.ArtefactSha256, requested.Epoch);
        foreach (var ids in model.ProductIds.Chunk(BatchSize))
        {
            cancellation.ThrowIfCancellationRequested();
            var old = isSame ? await lists.ReadSimilarAsync(served!.Number, ids) : new byte[]?[ids.Length];
            await lists.WriteSimilarAsync(requested.Number, [.. ids.Zip(old, (id, list) => (id, Reuse(id, list)))]);
        }

        byte[] Reuse(string id, byte[]? list) => new CompactList(list).Sequence == length
            ? list!
            : CompactList.Encode(length, model.SimilarTo(model.GetPosition(id), length));
    }

    private async Task DropOldAsync(CancellationToken cancellation)
    {
        // Deletes all dropped generations in one key scan, because an earlier deletion may have been interrupted.
        if (await generations.DropOldAsync(cancellation) is not [])
        {
            await lists.DeleteAsync(await generations.ReadDroppedAsync(cancellation), cancellation);
        }
    }

    private async Task<Generation?> RequestIfNeededAsync(
        Generation current, bool isLost, CancellationToken cancellation)
    {
        if (isLost)
        {
            LogLost(current.Number);
        }

        var isDue = isLost || clock.GetUtcNow() - current.SwitchedAt > _refreshInterval;
        await (isDue ? generations.RequestRefreshAsync(cancellation) : rollouts.RequestListsAsync(cancellation));
        return await generations.ReadRequestedAsync(cancellation);
    }

    [LoggerMessage(Level = LogLevel.Error,
        Message = "Redis restarted or lost data: rebuilding the lists of generation {Generation}")]
    private partial void LogLost(long generation);

    [LoggerMessage(Level = LogLevel.Information,
        Message = "Generation {Generation}, model {Version}: {Customers} customers, {Products} products, {Elapsed}")]
    private partial void LogRefreshed(long generation, int version, int customers, int products, TimeSpan elapsed);

    [LoggerMessage(Level = LogLevel.Error, Message = "No lists for model {Version}, keeping the old ones: {Reason}")]
    private partial void LogFailed(int version, string reason);
}
