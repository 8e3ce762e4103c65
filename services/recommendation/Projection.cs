using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Recommendation.Behaviour;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation;

/// <summary>Stores the catalogue and what visitors do.</summary>
internal sealed class Projection(
    CatalogueStore catalogue,
    InteractionWriter interactions,
    WishlistWriter wishlists,
    OrderWriter orders,
    OrderChangeWriter changes,
    SignInWriter signIns)
    : IProjection<ProductChanged>, IProjection<InteractionsRecorded>, IProjection<CustomEventsRecorded>,
        IProjection<OrderPlaced>, IProjection<OrderChanged>, IProjection<OrderCancelled>, IProjection<OrderRefunded>,
        IProjection<CustomerIdentified>
{
    public Task ApplyAsync(InboxEntry entry, object message, CancellationToken cancellation) => message switch
    {
        ProductChanged product => catalogue.SaveAsync(product, cancellation),
        InteractionsRecorded seen => interactions.RecordAsync(entry, seen, cancellation),
        CustomEventsRecorded own => wishlists.RecordAsync(entry, own, cancellation),
        OrderPlaced order => orders.RecordAsync(entry, order, cancellation),
        CustomerIdentified signIn => signIns.RecordAsync(entry, signIn, cancellation),
        _ => changes.RecordAsync(entry, message, cancellation),
    };
}
