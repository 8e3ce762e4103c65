using Ecom.Analytics.Messages;
using Ecom.Analytics.Visits;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Profiles;
using Ecom.Messaging;

namespace Ecom.Analytics;

/// <summary>Writes visits and sales.</summary>
internal sealed class Projection(SalesWriter sales, VisitWriter visits)
    : IProjection<InteractionsRecorded>, IProjection<OrderPlaced>, IProjection<OrderChanged>,
        IProjection<OrderCancelled>, IProjection<OrderRefunded>, IProjection<ProductChanged>,
        IProjection<CustomerIdentified>, IProjection<CustomerProfileChanged>, IProjection<SegmentsAssigned>
{
    public Task ApplyAsync(InboxEntry entry, object message, CancellationToken cancellation) =>
        message is InteractionsRecorded seen
            ? visits.RecordAsync(entry, seen, cancellation)
            : sales.RecordAsync(message, cancellation);
}
