using System.Runtime.CompilerServices;
using System.Text.Json;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Fraud.Storage;
using Ecom.ServiceDefaults.Jobs;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Online;
using Ecom.ServiceDefaults.Storage;

namespace Ecom.Fraud.Jobs;

/// <summary>
/// Fills a building generation: payments from the decisions made on them, orders, identifications and behaviour from
/// ingestion's log. After a crash of Redis only what was counted since its position is counted again.
/// </summary>
internal sealed class StateRebuild(
    Generations generations,
    GenerationWatch watch,
    RedisEpoch epochs,
    OnlineFeatures online,
    PaymentLedger ledger,
    GenerationWriter generation,
    FeatureWriter writer,
    GenerationCheckpoints checkpoints,
    RecentChanges recent,
    IServiceProvider services,
    RebuildPace pace,
    Leases leases,
    ILogger<StateRebuild> logger) : RebuildJob(generations, watch, epochs, pace, leases, logger)
{
    private const int PaymentsAtOnce = 1_000;
    private const int EventsAtOnce = 10_000;
    private static readonly TimeSpan _pause = TimeSpan.FromMilliseconds(500);

    protected override async Task<long?> CompleteAsync(
        Generation lost, string epoch, CancellationToken cancellation)
    {
        // Whoever counted in the life before has noted it by then, or left a payment to the count job.
        await generation.AwaitWritersAsync(cancellation);
        return await checkpoints.BeginRepairAsync(lost, epoch, cancellation) is { } position
            ? await recent.RepeatAsync(online.InGeneration(lost.Number), position, cancellation)
            : null;
    }

    protected override async Task<long?> FillAsync(
        Generation building, Func<RebuildProgress, Task<bool>> progress, CancellationToken cancellation)
    {
        // Made only when needed: without a rebuild the address of ingestion need not be known.
        var events = await services.GetRequiredService<LogLength>().EstimateAsync(cancellation);
        await generation.AwaitWritersAsync(cancellation);
        var payments = await ledger.CountAsync(cancellation);
        var store = online.InGeneration(building.Number);
        var from = RebuildPlace.Parse(building.Reached);
        var before = from.Payments + from.Events;
        return before + await PutInAsync(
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
        RebuildPlace place, long payments, long events, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var (log, query) = (services.GetRequiredService<MessageLog>(), QueryOf(writer.Set));
        var isCaughtUp = false;
        while (place.Payment is not null || !isCaughtUp)
        {
            if (place.Payment is { } last && (isCaughtUp || place.PaymentsLag(payments, events)))
            {
                var next = await ledger.ListAfterAsync(last, PaymentsAtOnce, cancellation);
                var end = next.Count < PaymentsAtOnce ? null : next[^1];
                place = place with { Payment = end, Payments = place.Payments + next.Count };
                yield return new Step(place, [.. next.Select(key => key.PaymentId)], Page: null);
                continue;
            }

            var page = await log.ReadAsync(place.Cursor, cancellation, query);
            place = place with { Cursor = page.Next, Events = place.Events + page.Events };
            isCaughtUp = page.CaughtUp;
            yield return new Step(place, [], page);
            if (page is { Events: 0, Messages: [], CaughtUp: false })
            {
                await Task.Delay(_pause, cancellation);
            }
        }
    }

    // Most of the log adds nothing here, and parsing it would take most of the time.
    private static string QueryOf(FeatureSet set)
    {
        string[] kinds =
        [
            nameof(OrderPlaced), nameof(OrderRefunded), nameof(CustomerIdentified),
            .. set.Events.Select(kind => kind.ToString()).Intersect(Enum.GetNames<InteractionKind>()),
        ];
        return $"limit={EventsAtOnce}&kinds={string.Join(',', kinds)}&anonymousInteractions=false"
            + $"&customEvents={set.Events.Contains(ShopEventKind.CustomEvent)}";
    }

    // Under the ids that the consumers count with.
    private static ReceivedMessage Read(LogMessage message)
    {
        switch (message.Name)
        {
            case nameof(InteractionsRecorded):
                return new(message.MessageId, ShopEvents.From(message.As<InteractionsRecorded>()));
            case nameof(CustomEventsRecorded):
                return new(message.MessageId, ShopEvents.From(message.As<CustomEventsRecorded>()));
            case nameof(OrderPlaced):
                var placed = message.As<OrderPlaced>();
                return new(placed.EventId, ShopEvents.From(placed));
            case nameof(OrderRefunded):
                var refunded = message.As<OrderRefunded>();
                return new(refunded.EventId, ShopEvents.From(refunded));
            case nameof(CustomerIdentified):
                var identified = message.As<CustomerIdentified>();
                return new(identified.EventId, ShopEvents.From(identified));
            default:
                return new(message.MessageId, []);
        }
    }

    // Some payments or a page of the log, and the place after them.
    private sealed record Step(RebuildPlace Reached, string[] PaymentIds, LogPage? Page);
}

/// <summary>How far a rebuild has come in its two sources.</summary>
internal sealed record RebuildPlace
{
    /// <summary>The last payment that was read; null when there are no more.</summary>
    public PaymentKey? Payment { get; init; } = PaymentKey.Start;

    /// <summary>Payments read.</summary>
    public long Payments { get; init; }

    /// <summary>The place in ingestion's log; null at its start.</summary>
    public string? Cursor { get; init; }

    /// <summary>Events of the log read.</summary>
    public long Events { get; init; }

    /// <summary>Reads a stored place. One of an earlier release means the start: nothing counts twice.</summary>
    public static RebuildPlace Parse(string? stored) =>
        stored is ['{', ..] ? JsonSerializer.Deserialize<RebuildPlace>(stored)! : new RebuildPlace();

    public string Encode() => JsonSerializer.Serialize(this);

    /// <summary>
    /// Whether a smaller share of the payments was read than of the log. A payment costs many times as much as an
    /// event, so the pace tells the time left only if both advance together.
    /// </summary>
    public bool PaymentsLag(long allPayments, long allEvents) =>
        (double)Payments * allEvents <= (double)Events * allPayments;
}
