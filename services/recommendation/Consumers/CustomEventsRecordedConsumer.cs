using Ecom.Contracts.Behaviour;
using Ecom.Recommendation.Jobs;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Recommendation.Consumers;

/// <summary>Removes wishlist entries that were undone. Other custom events do not indicate a preference.</summary>
[Gathered]
internal sealed class CustomEventsRecordedConsumer(VisitorStore visitors, Reactions reactions)
    : IConsumer<CustomEventsRecorded>
{
    private const string Unwished = "Product Removed from Wishlist";

    public async Task Consume(ConsumeContext<CustomEventsRecorded> context)
    {
        CustomEvent[] undone =
        [
            .. context.Message.Events.Where(custom =>
                custom is { Name: Unwished, ProductId: not null, Source.IsBot: false }),
        ];
        if (undone.Length == 0)
        {
            return;
        }

        var touches = undone
            .Select(custom => new ProductTouch(
                Visitor.Of(custom.CustomerId, custom.AnonymousId)!,
                custom.ProductId!,
                TouchKind.Unwished,
                custom.OccurredAt))
            .ToArray();
        await visitors.RecordAsync(
            new VisitorNews(InboxEntry.Of(context)) { Touches = touches }, context.CancellationToken);
        reactions.Touch(touches.Select(touch => touch.Visitor));
    }
}
