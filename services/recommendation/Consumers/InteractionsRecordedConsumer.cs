using Ecom.Contracts.Behaviour;
using Ecom.Recommendation.Jobs;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Telemetry;
using MassTransit;

namespace Ecom.Recommendation.Consumers;

/// <summary>Records visitors' views and carts, and the popularity of products.</summary>
[Gathered]
internal sealed class InteractionsRecordedConsumer(
    VisitorStore visitors, BrowserLinks links, OutcomeStore outcomes, Reactions reactions, ImportedVisitors imported)
    : IConsumer<InteractionsRecorded>
{
    // An event lists at most this many products, so a longer cart is incomplete.
    private const int MostNamed = 100;

    public async Task Consume(ConsumeContext<InteractionsRecorded> context)
    {
        var interactions = context.Message.Interactions.Where(Counts).ToArray();
        using var spans = EventSpans.Start(
            Telemetry.Source, "process interactions-recorded", interactions.Select(item => item.TraceParent));

        var touches = interactions.SelectMany(ToTouches).ToArray();
        var days = interactions.Where(SpeaksForProduct).Select(ToDay).ToArray();
        await outcomes.RecordAsync(OutcomeEvent.Of(context.Message), context.CancellationToken);
        var carts = interactions.Where(ShowsWholeCart).Select(item =>
            new ShownCart(VisitorOf(item), [.. item.ProductIds!], item.OccurredAt)).ToArray();
        await visitors.RecordAsync(
            new VisitorNews(InboxEntry.Of(context)) { Touches = touches, Days = days, Carts = carts },
            context.CancellationToken);

        // Carts are written before the message is acknowledged. Lists may be updated slightly later.
        await imported.AddAsync(
            [.. interactions.Where(item => item.Backfill).Select(VisitorOf).Distinct()], context.CancellationToken);
        var live = interactions.Where(item => !item.Backfill).SelectMany(ToTouches).ToArray();
        var carried = live.Where(touch => touch.IsOfCart).Select(touch => touch.Visitor)
            .Concat(interactions.Where(item => !item.Backfill && ShowsWholeCart(item)).Select(VisitorOf))
            .Concat(await links.HandOverAsync(
                live.Select(touch => (touch.Visitor, touch.At)), context.CancellationToken))
            .ToHashSet();
        if (carried.Count > 0)
        {
            await reactions.ApplyAsync(carried, context.CancellationToken);
        }

        reactions.Touch(live.Select(touch => touch.Visitor).Where(visitor => !carried.Contains(visitor)));
    }

    private static bool Counts(Interaction item) =>
        !item.Source.IsBot
        && (item.CustomerId ?? item.AnonymousId) is not null
        && (ShowsCart(item) || IsOfProduct(item));

    private static bool IsOfProduct(Interaction item) =>
        item.ProductId is not null
        && item.Kind is InteractionKind.ProductViewed
            or InteractionKind.ProductClicked
            or InteractionKind.ProductAdded
            or InteractionKind.ProductRemoved
            or InteractionKind.ProductWished
            or InteractionKind.ProductReviewed
            or InteractionKind.RecommendationClicked;

    private static bool ShowsCart(Interaction item) =>
        item is { Kind: InteractionKind.CartViewed or InteractionKind.CheckoutStarted, ProductIds: not null };

    // A checkout can be for a single product that bypassed the cart.
    private static bool ShowsWholeCart(Interaction item) =>
        item.Kind == InteractionKind.CartViewed && item.ProductIds?.Count < MostNamed;

    private static string VisitorOf(Interaction item) => Visitor.Of(item.CustomerId, item.AnonymousId)!;

    // A cart view implies that its products are in the cart, even if no add event was received.
    private static IEnumerable<ProductTouch> ToTouches(Interaction item) => ShowsCart(item)
        ? item.ProductIds!.Select(
            product => new ProductTouch(VisitorOf(item), product, TouchKind.Added, item.OccurredAt))
        : [new(VisitorOf(item), item.ProductId!, KindOf(item), item.OccurredAt) { Rating = (float?)item.Rating }];

    private static bool SpeaksForProduct(Interaction item) =>
        !ShowsCart(item) && item.Kind != InteractionKind.ProductRemoved && !(item.Rating < ProductTouch.Good);

    private static TouchKind KindOf(Interaction item) => item.Kind switch
    {
        InteractionKind.ProductAdded => TouchKind.Added,
        InteractionKind.ProductRemoved => TouchKind.Removed,
        InteractionKind.ProductWished => TouchKind.Wished,
        _ => TouchKind.Seen,
    };

    private static ProductDay ToDay(Interaction item)
    {
        var day = new ProductDay(item.ProductId!, DateOnly.FromDateTime(item.OccurredAt.UtcDateTime));
        return item.Kind == InteractionKind.ProductAdded ? day with { Carts = 1 } : day with { Views = 1 };
    }
}
