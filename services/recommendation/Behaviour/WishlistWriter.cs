using Ecom.Contracts.Behaviour;
using Ecom.Messaging;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Behaviour;

/// <summary>Removes wishlist entries that were undone. Other custom events do not indicate a preference.</summary>
internal sealed class WishlistWriter(VisitorStore visitors, ListUpdater reactions)
{
    private const string RemovedFromWishlist = "Product Removed from Wishlist";

    public async Task RecordAsync(InboxEntry entry, CustomEventsRecorded message, CancellationToken cancellation)
    {
        CustomEvent[] undone =
        [
            .. message.Events.Where(custom =>
                custom is { Name: RemovedFromWishlist, ProductId: not null, Source.IsBot: false }),
        ];
        if (undone.Length == 0)
        {
            return;
        }

        var interactions = undone
            .Select(custom => new ProductInteraction(
                Visitor.From(custom.CustomerId, custom.AnonymousId)!,
                custom.ProductId!,
                ProductAction.Unwished,
                custom.OccurredAt))
            .ToArray();
        await visitors.RecordAsync(
            new VisitorUpdate(entry) { Interactions = interactions }, cancellation);
        reactions.Enqueue(interactions.Select(interaction => interaction.Visitor));
    }
}
