using Ecom.Contracts.Behaviour;
using Ecom.Messaging;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Visitors;
using MassTransit;

namespace Ecom.Recommendation.Behaviour;

/// <summary>Removes wishlist entries that were undone. Other custom events do not indicate a preference.</summary>
[Batched]
internal sealed class CustomEventsRecordedConsumer(VisitorStore visitors, ListUpdater reactions)
    : IConsumer<CustomEventsRecorded>
{
    private const string RemovedFromWishlist = "Product Removed from Wishlist";

    public async Task Consume(ConsumeContext<CustomEventsRecorded> context)
    {
        CustomEvent[] undone =
        [
            .. context.Message.Events.Where(custom =>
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
            new VisitorUpdate(InboxEntry.From(context)) { Interactions = interactions }, context.CancellationToken);
        reactions.Enqueue(interactions.Select(interaction => interaction.Visitor));
    }
}
