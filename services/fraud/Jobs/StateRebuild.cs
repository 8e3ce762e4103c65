using System.Runtime.CompilerServices;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Fraud.Payments;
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
    Positions positions,
    RecentChanges recent,
    IServiceProvider services,
    RebuildPace pace,
    Leases leases,
    ILogger<StateRebuild> logger) : RebuildJob(generations, watch, epochs, pace, leases, logger)
{
    private const int PaymentsAtOnce = 1_000;

    // What a rebuild has reached: a payment, and when all are in, a place in the log.
    private const string PaymentMark = "payment:";
    private const string LogMark = "log:";
    private static readonly TimeSpan _pause = TimeSpan.FromMilliseconds(500);

    protected override async Task<long?> CompleteAsync(
        Generation lost, string epoch, CancellationToken cancellation)
    {
        // Whoever counted in the life before has noted it by then, or left a payment to the count job.
        await generation.AwaitWritersAsync(cancellation);
        return await positions.FindAsync(lost, epoch, cancellation) is { } position
            ? await recent.RepeatAsync(online.InGeneration(lost.Number), position, cancellation)
            : null;
    }

    protected override async Task<long?> FillAsync(
        Generation building, Func<RebuildProgress, Task<bool>> progress, CancellationToken cancellation)
    {
        // Made only when needed: without a rebuild the address of ingestion need not be known.
        var log = services.GetRequiredService<MessageLog>();
        var inLog = building.Reached is { } reached && reached.StartsWith(LogMark, StringComparison.Ordinal);
        var first = await log.ReadAsync(inLog ? building.Reached![LogMark.Length..] : null, cancellation);
        await generation.AwaitWritersAsync(cancellation);
        var store = online.InGeneration(building.Number);
        var expected = await ledger.CountAsync(cancellation)
            + await services.GetRequiredService<LogLength>().EstimateAsync(cancellation);
        var filled = inLog ? building.Done : await FillPaymentsAsync(store, building, expected, progress, cancellation);
        return filled is { } payments
            ? payments + await FillFromLogAsync(
                store,
                log,
                first,
                (done, next) => progress(new RebuildProgress(payments + done, expected, LogMark + next)),
                cancellation)
            : null;
    }

    protected override async Task<(int Compared, int Differing)> CompareAsync(
        int active, int building, int limit, CancellationToken cancellation)
    {
        var (compared, differing) = await generation.CompareAsync(active, building, limit, cancellation);
        return (compared, differing.Count);
    }

    private async Task<long?> FillPaymentsAsync(
        RedisFeatureStore store,
        Generation building,
        long expected,
        Func<RebuildProgress, Task<bool>> progress,
        CancellationToken cancellation)
    {
        var before = building.Reached is null ? 0 : building.Done;
        return before + await PutInAsync(
            ledger.RangesAsync(building.Reached?[PaymentMark.Length..] ?? "", PaymentsAtOnce, cancellation),
            range => generation.FillAsync(store, DeltasOf, range, cancellation),
            (done, range) => progress(new RebuildProgress(before + done, expected, PaymentMark + range.Last)),
            cancellation);
    }

    private Task<long?> FillFromLogAsync(
        RedisFeatureStore store,
        MessageLog log,
        LogPage first,
        Func<long, string, Task<bool>> progress,
        CancellationToken cancellation) =>
        PutInAsync(
            PagesAsync(log, first, cancellation),
            async page =>
            {
                await writer.FillAsync(store, page.Messages.Select(Read), cancellation);
                return LogLength.Of(page);
            },
            (done, page) => progress(done, page.Next),
            cancellation);

    private static async IAsyncEnumerable<LogPage> PagesAsync(
        MessageLog log, LogPage first, [EnumeratorCancellation] CancellationToken cancellation)
    {
        // The first page was read before the writers were waited for: it cannot be the last word.
        for (var page = first; ; page = await log.ReadAsync(page.Next, cancellation))
        {
            yield return page;
            if (page.CaughtUp && !ReferenceEquals(page, first))
            {
                yield break;
            }

            if (page.Messages.Count == 0)
            {
                await Task.Delay(_pause, cancellation);
            }
        }
    }

    private static IReadOnlyList<EntityDelta> DeltasOf(IEnumerable<PaymentAttempted> payments) => CountedPayment.Fold(
    [
        .. payments.Select(payment => new CountedPayment(
            payment.PaymentId, PaymentVector.EventOf(payment), HasAttempt: true, payment.Succeeded is not null)),
    ]);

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
}
