using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.FeatureStore.Customers;
using Ecom.FeatureStore.Events;
using Ecom.Hosting;
using Ecom.Messaging;
using Ecom.OnlineState;
using Ecom.Storage.Jobs;

namespace Ecom.FeatureStore.Recovery;

/// <summary>
/// Fills history from ingestion's log, for a store that was added late or lost its tables. When the fill has caught up,
/// a new generation of online state is built. Responses are degraded until then.
/// </summary>
/// <remarks>
/// Messages go through the recorder with the inbox entry that they would have on the bus, so a message that arrives
/// both ways counts once. Online state is left to the rebuild, because a message whose inbox row and applied ids were
/// pruned long ago adds nothing to history but would count in Redis again.
/// </remarks>
internal sealed partial class LogFillJob(
    LogFillStore fills,
    ObjectionStore objections,
    MergeStore merges,
    Generations generations,
    OnlineFeatures online,
    ServiceIdentity identity,
    IServiceProvider services,
    Leases leases,
    ILogger<LogFillJob> logger) : LeasedJob("log-fill", TimeSpan.FromSeconds(2), leases, logger)
{
    private const int MaxConcurrency = 64;

    public override IReadOnlyList<string> Tables => ["log_fills"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if ((await fills.ListAsync(cancellation)).FirstOrDefault(fill => !fill.Done) is not { } open)
        {
            return;
        }

        // Resolved only when needed, so that ingestion's address is required only for a fill.
        var log = services.GetRequiredService<MessageLog>();
        var recorder = ActivatorUtilities.CreateInstance<EventWriter>(services, online.WithoutWriting());
        var changes = ActivatorUtilities.CreateInstance<OrderChangeWriter>(services, online.WithoutWriting());
        await generations.MarkLostAsync(cancellation);
        await foreach (var page in log.ReadEventsAsync(open.Cursor, cancellation))
        {
            await Parallel.ForEachAsync(
                page.Messages,
                new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrency, CancellationToken = cancellation },
                async (message, token) => await RecordAsync(recorder, changes, message, token));
            if (page.CaughtUp)
            {
                // A rebuild that finished just as this fill started has activated a generation without the fill's data.
                await generations.MarkLostAsync(cancellation);
                LogDone(open.Fill);
            }

            await fills.AdvanceAsync(open.Fill, page.Next, page.Messages.Count, page.CaughtUp, cancellation);
        }
    }

    private Task RecordAsync(
        EventWriter recorder, OrderChangeWriter changes, LogMessage message, CancellationToken cancellation)
    {
        var entry = new InboxEntry(QueueNames.GetConsumer(identity.Name, message.Name), message.MessageId);
        return message.Read() switch
        {
            InteractionsRecorded seen => Record(ShopEvents.From(seen)),
            CustomEventsRecorded own => Record(ShopEvents.From(own)),
            OrderPlaced order => Record(ShopEvents.From(order)),
            OrderChanged change => changes.RecordAsync(change, cancellation),
            OrderCancelled cancelled => Record(ShopEvents.From(cancelled)),
            OrderRefunded refund => Record(ShopEvents.From(refund)),
            ProductChanged product => Record(ShopEvents.From(product)),
            CustomerIdentified identified => Identify(identified),
            PaymentAttempted payment => recorder.RecordPaymentAsync(entry, payment, cancellation),
            PaymentDisputed dispute => recorder.RecordDisputeAsync(entry, dispute, cancellation),
            _ => throw new InvalidOperationException(
                $"Ingestion's log contains an unknown message, {message.Type}."),
        };

        Task Record(IReadOnlyList<ShopEvent> events) => recorder.RecordAsync(entry, events, cancellation);

        Task Identify(CustomerIdentified identified) => Task.WhenAll(
            objections.RecordAsync(identified, cancellation),
            identified.MergedId is { } source
                ? merges.MergeAsync(source, identified.CustomerId, cancellation)
                : Record(ShopEvents.From(identified)));
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Fill {Fill} from ingestion's log has caught up")]
    private partial void LogDone(int fill);
}
