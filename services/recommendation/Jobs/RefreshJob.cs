using System.Diagnostics;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults.Jobs;
using Ecom.ServiceDefaults.Storage;
using Ecom.ServiceDefaults.Telemetry;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Jobs;

/// <summary>
/// Builds a requested generation and then serves it. A generation has a list for every customer and recently seen
/// browser, and similar products for every product. Progress is saved after each batch, so any replica can resume. Data
/// that Redis lost is repaired immediately if possible, and otherwise rebuilt from scratch.
/// </summary>
internal sealed partial class RefreshJob(
    GenerationStore generations,
    VisitorStore visitors,
    ListStore lists,
    ListMaker maker,
    ListPace pace,
    ListRepair repair,
    RedisErasure erasure,
    RedisEpoch epochs,
    ArtefactCache artefacts,
    IOptions<RecommendationOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<RefreshJob> logger)
    : LeasedJob("refresh", TimeSpan.FromSeconds(1), leases, logger)
{
    private const int BatchSize = 500;

    private string? _erasedIn;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (await epochs.TryReadAsync() is not { } ofRedis)
        {
            return;
        }

        await DropOldAsync(cancellation);
        var epoch = CompactList.InEpoch(ofRedis);
        var current = await generations.ReadCurrentAsync(cancellation);
        var isLost = !await repair.TryRecoverAsync(current, ofRedis, cancellation);

        // Without a generation, there is no way to detect that Redis has reverted to older data.
        if ((isLost || current is null) && ofRedis != _erasedIn)
        {
            await erasure.EraseAgainAsync(cancellation);
            _erasedIn = ofRedis;
        }

        var wanted = await generations.ReadWantedAsync(cancellation)
            ?? (current is null ? null : await RequestIfNeededAsync(current, isLost, cancellation));
        if (wanted is not null)
        {
            await MakeAsync(
                wanted.Epoch == epoch ? wanted : await generations.StartAsync(wanted, epoch, cancellation),
                isUrgent: isLost || current is null,
                cancellation);
        }
    }

    private async Task MakeAsync(Generation wanted, bool isUrgent, CancellationToken cancellation)
    {
        using var span = Telemetry.Source.StartActivity("refresh lists");
        span?.SetTag("ecom.model.version", wanted.ModelVersion);
        await span.WatchAsync(WriteAndSwitchAsync(wanted, isUrgent, cancellation));
    }

    private async Task WriteAndSwitchAsync(Generation wanted, bool isUrgent, CancellationToken cancellation)
    {
        var started = Stopwatch.GetTimestamp();
        ModelWithIds model;
        try
        {
            model = await ModelWithIds.LoadAsync(artefacts, wanted, cancellation);
        }
        catch (InvalidDataException damaged)
        {
            Activity.Current.Fail(damaged);
            await generations.FailAsync(wanted.Number, damaged.Message, cancellation);
            LogFailed(wanted.ModelVersion, damaged.Message);
            return;
        }

        if (await WritePersonalListsAsync(wanted, model, isUrgent, cancellation) is not { } written)
        {
            return;
        }

        await WriteSimilarListsAsync(wanted.Number, model, cancellation);
        if (!await generations.SaveProgressAsync(
                written with { CustomerCursor = string.Empty, Products = model.ProductIds.Count }, cancellation)
            || await ReadEpochAsync() != wanted.Epoch
            || !await generations.SwitchAsync(wanted.Number, clock.GetUtcNow(), cancellation))
        {
            return;
        }

        var elapsed = Stopwatch.GetElapsedTime(started);
        Telemetry.RefreshDuration.Record(elapsed.TotalSeconds);
        LogRefreshed(wanted.Number, wanted.ModelVersion, written.Customers, model.ProductIds.Count, elapsed);
    }

    private async Task<string?> ReadEpochAsync() =>
        await epochs.TryReadAsync() is { } epoch ? CompactList.InEpoch(epoch) : null;

    // Returns null if another version has been requested in the meantime or Redis has lost data.
    private async Task<Generation?> WritePersonalListsAsync(
        Generation wanted, ModelWithIds model, bool isUrgent, CancellationToken cancellation)
    {
        var written = wanted;
        var size = ListPace.Fewest;
        while (await ReadEpochAsync() == wanted.Epoch)
        {
            var seenSince = clock.GetUtcNow() - options.Value.SessionLifetime;
            var read = await visitors.ReadAfterAsync(written.CustomerCursor, seenSince, size, cancellation);
            if (read.Visitors.Count == 0)
            {
                return written;
            }

            pace.Begin();
            var began = Stopwatch.GetTimestamp();
            VisitorValue[] made =
            [
                .. read.Visitors.Select(history =>
                    new VisitorValue(history.Visitor, read.Ticket, maker.Make(history, read.Ticket, model))),
            ];
            var worked = Stopwatch.GetElapsedTime(began);
            await lists.WriteListsAsync(wanted.Number, made);

            // Also restores what Redis lost.
            await lists.WriteStatesAsync(read.Visitors.Select(history => Reactions.StateOf(history, read.Ticket)));
            await erasure.EraseAgainAsync(read, cancellation);
            written = written with
            {
                CustomerCursor = read.Visitors[^1].Visitor,
                Customers = written.Customers + read.Visitors.Count(history => Visitor.IsCustomer(history.Visitor)),
                Visitors = (written.Visitors ?? 0) + made.Length,
            };
            if (!await generations.SaveProgressAsync(written, cancellation))
            {
                return null;
            }

            size = ListPace.SizeAfter(made.Length, worked);
            await Task.Delay(isUrgent ? TimeSpan.Zero : pace.PauseAfter(worked), cancellation);
        }

        return null;
    }

    private async Task WriteSimilarListsAsync(long generation, ModelWithIds model, CancellationToken cancellation)
    {
        foreach (var chunk in Enumerable.Range(0, model.ProductIds.Count).Chunk(BatchSize))
        {
            cancellation.ThrowIfCancellationRequested();
            await lists.WriteSimilarAsync(generation, [.. chunk.Select(index => (
                model.ProductIds[index],
                CompactList.Encode(0, model.SimilarTo(index, options.Value.SimilarLength))))]);
        }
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

        var isDue = isLost || clock.GetUtcNow() - current.SwitchedAt > options.Value.RefreshInterval;
        return isDue && await generations.RequestRefreshAsync(cancellation)
            ? await generations.ReadWantedAsync(cancellation)
            : null;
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
