using Ecom.Contracts.Orders;
using Ecom.Recommendation.Jobs;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Recommendation.Consumers;

/// <summary>
/// Records purchases, to exclude them from recommendations and to count which products are bought together.
/// </summary>
[Gathered(InBundles = true)]
internal sealed class OrderPlacedConsumer(
    VisitorStore visitors, BrowserLinks links, OutcomeStore outcomes, Reactions reactions, ImportedVisitors imported)
    : IConsumer<OrderPlaced>
{
    public async Task Consume(ConsumeContext<OrderPlaced> context)
    {
        var order = context.Message;
        if (order.Source.IsBot)
        {
            return;
        }

        var day = DateOnly.FromDateTime(order.PlacedAt.UtcDateTime);
        var days = order.Lines.Select(line => new ProductDay(line.ProductId, day) { Orders = 1 }).ToArray();
        var visitor = Visitor.Of(order.CustomerId, order.AnonymousId);
        var touches = visitor is null
            ? []
            : order.Lines
                .Select(line => new ProductTouch(visitor, line.ProductId, TouchKind.Bought, order.PlacedAt))
                .ToArray();
        await outcomes.RecordAsync(OutcomeEvent.Of(order), context.CancellationToken);
        var basket = new Basket(
            order.OrderId, visitor, day,
            [.. order.Lines.Select(line => line.ProductId).Distinct(StringComparer.Ordinal)])
        {
            PlacedAt = order.PlacedAt,
        };
        await visitors.RecordAsync(
            new VisitorNews(InboxEntry.Of(context))
            {
                Touches = touches,
                Days = days,
                Basket = basket,
                Sold = order.Backfill ? [] : SoldUnits.Of(order),
            },
            context.CancellationToken);

        // Runs before the acknowledgement, also on redelivery, so that no response contains the purchased products.
        if (visitor is not null)
        {
            await (order.Backfill
                ? imported.AddAsync([visitor], context.CancellationToken)
                : ReactAsync(visitor, order.PlacedAt, context.CancellationToken));
        }
    }

    private async Task ReactAsync(string visitor, DateTimeOffset at, CancellationToken cancellation) =>
        await reactions.ApplyAsync(
            [visitor, .. await links.HandOverAsync([(visitor, at)], cancellation)], cancellation);
}
