using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.FeatureStore.Customers;
using Ecom.FeatureStore.Events;
using Ecom.Hosting;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;

namespace Ecom.FeatureStore;

/// <summary>Records the shop's events in the history and the online state, and measures how late that is.</summary>
internal sealed class Projection(
    EventWriter events,
    OrderChangeWriter changes,
    ObjectionStore objections,
    MergeStore merges,
    ServiceIdentity identity,
    TimeProvider clock)
    : IProjection<InteractionsRecorded>, IProjection<CustomEventsRecorded>, IProjection<OrderPlaced>,
        IProjection<OrderChanged>, IProjection<OrderCancelled>, IProjection<OrderRefunded>,
        IProjection<PaymentAttempted>, IProjection<ProductChanged>, IProjection<CustomerIdentified>
{
    public async Task ApplyAsync(InboxEntry entry, object message, CancellationToken cancellation)
    {
        var (kind, origins) = (entry.Endpoint[(identity.Name.Length + 1)..], GetOrigins(message));
        using var spans = EventSpans.Start(Telemetry.Source, $"process {kind}", origins.Select(one => one.Trace));
        await (message switch
        {
            InteractionsRecorded seen => RecordAsync(ShopEvents.From(seen)),
            CustomEventsRecorded own => RecordAsync(ShopEvents.From(own)),
            OrderPlaced order => RecordAsync(ShopEvents.From(order)),
            OrderCancelled cancelled => RecordAsync(ShopEvents.From(cancelled)),
            OrderRefunded refund => RecordAsync(ShopEvents.From(refund)),
            ProductChanged product => RecordAsync(ShopEvents.From(product)),
            PaymentAttempted payment => events.RecordPaymentAsync(entry, payment, cancellation),
            OrderChanged change => changes.RecordAsync(change, cancellation),
            _ => IdentifyAsync((CustomerIdentified)message),
        });
        if (origins is not [])
        {
            Telemetry.Lag.Record((clock.GetUtcNow() - origins.Max(one => one.ReceivedAt)).TotalSeconds);
        }

        Task RecordAsync(IReadOnlyList<ShopEvent> some) => events.RecordAsync(entry, some, cancellation);

        async Task IdentifyAsync(CustomerIdentified identified)
        {
            await objections.RecordAsync(identified, cancellation);
            if (identified.MergedId is { } source)
            {
                await merges.MergeAsync(source, identified.CustomerId, cancellation);
            }

            await RecordAsync(ShopEvents.From(identified));
        }
    }

    private static (string? Trace, DateTimeOffset ReceivedAt)[] GetOrigins(object message) => message switch
    {
        InteractionsRecorded seen => [.. seen.Interactions.Select(one => (one.TraceParent, one.ReceivedAt))],
        CustomEventsRecorded own => [.. own.Events.Select(one => (one.TraceParent, one.ReceivedAt))],
        OrderPlaced one => [(one.TraceParent, one.ReceivedAt)],
        OrderCancelled one => [(one.TraceParent, one.ReceivedAt)],
        OrderRefunded one => [(one.TraceParent, one.ReceivedAt)],
        ProductChanged one => [(one.TraceParent, one.ReceivedAt)],
        PaymentAttempted one => [(one.TraceParent, one.ReceivedAt)],
        CustomerIdentified one => [(one.TraceParent, one.ReceivedAt)],
        _ => [],
    };
}
