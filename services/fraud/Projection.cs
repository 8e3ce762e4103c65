using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Imports;
using Ecom.Fraud.Privacy;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;

namespace Ecom.Fraud;

/// <summary>Scores live payments and counts live events. Imported ones wait to be processed in their order.</summary>
internal sealed class Projection(
    FraudEngine engine, BankResultWriter results, FeatureWriter features, ImportQueueStore imports, MergeStore merges)
    : IProjection<PaymentAttempted>, IProjection<BankResultReported>, IProjection<InteractionsRecorded>,
        IProjection<CustomEventsRecorded>, IProjection<OrderPlaced>, IProjection<OrderChanged>,
        IProjection<OrderRefunded>, IProjection<CustomerIdentified>
{
    public Task ApplyAsync(InboxEntry entry, object message, CancellationToken cancellation)
    {
        return message switch
        {
            PaymentAttempted { Backfill: true } past => QueueAsync(past.EventId),
            PaymentAttempted payment => engine.DecideAsync(payment, Arrival.Bus, cancellation),
            BankResultReported result => results.RecordAsync(result, cancellation),
            CustomerIdentified { MergedId: { } source } to => merges.MergeAsync(source, to.CustomerId, cancellation),
            CustomerIdentified one => CountAsync(one.EventId, one.Backfill, () => TrustedEvents.From(one)),
            OrderPlaced one => CountAsync(one.EventId, one.Backfill, () => TrustedEvents.From(one)),
            OrderChanged one => CountAsync(one.EventId, one.Backfill, () => TrustedEvents.From(one)),
            OrderRefunded one => CountAsync(one.EventId, one.Backfill, () => ShopEvents.From(one)),
            CustomEventsRecorded own =>
                CountAsync(entry.MessageId, own.Events.All(one => one.Backfill), () => ShopEvents.From(own)),
            _ => RecordAsync(entry, (InteractionsRecorded)message, cancellation),
        };

        Task QueueAsync(Guid id) => imports.AddAsync(entry with { MessageId = id }, message, cancellation);

        Task CountAsync(Guid id, bool isImported, Func<IReadOnlyList<ShopEvent>> read) =>
            isImported ? QueueAsync(id) : features.RecordAsync(id, read(), cancellation);
    }

    private async Task RecordAsync(InboxEntry entry, InteractionsRecorded seen, CancellationToken cancellation)
    {
        using var spans = EventSpans.Start(
            Telemetry.Source, "process interactions-recorded", seen.Interactions.Select(one => one.TraceParent));
        var known = seen.Interactions.Where(one => one.CustomerId is not null).ToLookup(one => one.Backfill);
        await imports.AddAsync(entry, seen with { Interactions = [.. known[true]] }, cancellation);
        await features.RecordAsync(entry.MessageId, [.. known[false].SelectMany(ShopEvents.From)], cancellation);
    }
}
