using System.Runtime.CompilerServices;
using System.Text.Json;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Fraud.Features;
using Ecom.Fraud.Payments;
using Ecom.Messaging;
using Ecom.OnlineState;
using Ecom.Storage.Jobs;
using Ecom.Storage.Redis;

namespace Ecom.Fraud.Recovery;

/// <summary>
/// Fills a new generation with payments from the stored decisions, and with orders, identifications and interactions
/// from the ingestion log. After a Redis crash, only the changes since the last checkpoint are replayed.
/// </summary>
internal sealed class StateRebuild(
    Generations generations,
    GenerationWatch watch,
    RedisEpoch epochs,
    OnlineFeatures online,
    PaymentReader ledger,
    GenerationWriter generation,
    FeatureWriter writer,
    GenerationCheckpoints checkpoints,
    RecentChangeStore recent,
    IServiceProvider services,
    RebuildThrottle throttle,
    Leases leases,
    ILogger<StateRebuild> logger) : RebuildJob(generations, watch, epochs, throttle, leases, logger)
{
    private const int PaymentBatchSize = 1_000;
    private const int EventBatchSize = 10_000;
    private static readonly TimeSpan _pause = TimeSpan.FromMilliseconds(500);

    protected override async Task<long?> RepairAsync(
        Generation lost, string epoch, CancellationToken cancellation)
    {
        // By then, writers of the previous epoch have recorded their changes or left their payments to the count job.
        await generation.AwaitWritersAsync(cancellation);
        return await checkpoints.BeginRepairAsync(lost, epoch, cancellation) is { } position
            ? await recent.ReplayAsync(online.InGeneration(lost.Number), position, cancellation)
            : null;
    }

    protected override async Task<long?> FillAsync(
        Generation building, Func<RebuildProgress, Task<bool>> progress, CancellationToken cancellation)
    {
        // Resolved on demand, so that the ingestion address is required only for a rebuild.
        var events = await services.GetRequiredService<LogLength>().EstimateAsync(cancellation);
        await generation.AwaitWritersAsync(cancellation);
        var payments = await ledger.CountAsync(cancellation);
        var store = online.InGeneration(building.Number);
        var from = RebuildPosition.Parse(building.Reached);
        var before = from.Payments + from.Events;
        return before + await ApplyBatchesAsync(
            StepsAsync(from, payments, events, cancellation),
            async step =>
            {
                if (step.Page is not { } page)
                {
                    return await generation.FillAsync(store, step.PaymentIds, cancellation);
                }

                await writer.FillAsync(store, page.Messages.Select(Read), cancellation);
                return page.Events;
            },
            (done, step) => progress(new RebuildProgress(before + done, payments + events, step.Reached.Encode())),
            cancellation);
    }

    protected override async Task<(int Compared, int Differing)> CompareAsync(
        int active, int building, int limit, CancellationToken cancellation)
    {
        var (compared, differing) = await generation.CompareAsync(active, building, limit, cancellation);
        return (compared, differing.Count);
    }

    private async IAsyncEnumerable<Step> StepsAsync(
        RebuildPosition position, long payments, long events, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var (log, query) = (services.GetRequiredService<MessageLog>(), BuildQuery(writer.Set));
        var isCaughtUp = false;
        while (position.Payment is not null || !isCaughtUp)
        {
            if (position.Payment is { } last && (isCaughtUp || position.PaymentsLag(payments, events)))
            {
                var next = await ledger.ListAfterAsync(last, PaymentBatchSize, cancellation);
                var end = next.Count < PaymentBatchSize ? null : next[^1];
                position = position with { Payment = end, Payments = position.Payments + next.Count };
                yield return new Step(position, [.. next.Select(key => key.PaymentId)], Page: null);
                continue;
            }

            var page = await log.ReadAsync(position.Cursor, cancellation, query);
            position = position with { Cursor = page.Next, Events = position.Events + page.Events };
            isCaughtUp = page.CaughtUp;
            yield return new Step(position, [], page);
            if (page is { Events: 0, Messages: [], CaughtUp: false })
            {
                await Task.Delay(_pause, cancellation);
            }
        }
    }

    // Most of the log is irrelevant here, and parsing it would dominate the rebuild time.
    private static string BuildQuery(FeatureSet set)
    {
        string[] kinds =
        [
            nameof(OrderPlaced), nameof(OrderChanged), nameof(OrderRefunded), nameof(CustomerIdentified),
            .. set.Events.Select(kind => kind.ToString()).Intersect(Enum.GetNames<InteractionKind>()),
        ];
        return $"limit={EventBatchSize}&kinds={string.Join(',', kinds)}&anonymousInteractions=false"
            + $"&customEvents={set.Events.Contains(ShopEventKind.CustomEvent)}";
    }

    // Uses the same deduplication ids as the consumers.
    private static ReceivedMessage Read(LogMessage message) => message.Read() switch
    {
        InteractionsRecorded seen => new(message.MessageId, ShopEvents.From(seen)),
        CustomEventsRecorded own => new(message.MessageId, ShopEvents.From(own)),
        OrderPlaced placed => new(placed.EventId, TrustedEvents.From(placed)),
        OrderChanged changed => new(changed.EventId, TrustedEvents.From(changed)),
        OrderRefunded refunded => new(refunded.EventId, ShopEvents.From(refunded)),
        CustomerIdentified identified => new(identified.EventId, TrustedEvents.From(identified)),
        _ => new(message.MessageId, []),
    };

    // A batch of payments or a page of the log, with the position after it.
    private sealed record Step(RebuildPosition Reached, string[] PaymentIds, LogPage? Page);
}

/// <summary>The progress of a rebuild through its two sources: payments and the ingestion log.</summary>
internal sealed record RebuildPosition
{
    /// <summary>The last payment that was read, or null when there are no more.</summary>
    public PaymentKey? Payment { get; init; } = PaymentKey.Start;

    /// <summary>The number of payments read.</summary>
    public long Payments { get; init; }

    /// <summary>The cursor in the ingestion log, or null at the start.</summary>
    public string? Cursor { get; init; }

    /// <summary>The number of log events read.</summary>
    public long Events { get; init; }

    public static RebuildPosition Parse(string? stored) =>
        stored is null ? new RebuildPosition() : JsonSerializer.Deserialize<RebuildPosition>(stored)!;

    public string Encode() => JsonSerializer.Serialize(this);

    /// <summary>
    /// Returns whether the share of payments read lags behind the share of the log. A payment costs much more than an
    /// event, so the remaining time can be estimated only if both advance together.
    /// </summary>
    public bool PaymentsLag(long allPayments, long allEvents) =>
        (double)Payments * allEvents <= (double)Events * allPayments;
}
