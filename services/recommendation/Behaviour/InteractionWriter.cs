using Ecom.Contracts.Behaviour;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Visitors;
using Ecom.Shops.Cleaning;

namespace Ecom.Recommendation.Behaviour;

/// <summary>Records visitors' views, carts and searches, and the popularity of products.</summary>
internal sealed class InteractionWriter(
    VisitorStore visitors,
    BrowserLinkStore links,
    OutcomeStore outcomes,
    ListUpdater updater,
    ImportedVisitorStore imported)
{
    // An event lists at most this many products, so a longer cart is incomplete.
    private const int MaxCartProducts = 100;
    private const int MaxSearchLength = 200;

    public async Task RecordAsync(InboxEntry entry, InteractionsRecorded message, CancellationToken cancellation)
    {
        var interactions = message.Interactions.Where(IsRelevant).ToArray();
        using var spans = EventSpans.Start(
            Telemetry.Source, "process interactions-recorded", interactions.Select(item => item.TraceParent));

        var history = interactions.SelectMany(ToInteractions).ToArray();
        var days = interactions.Where(IsPositiveSignal).Select(ToDay).ToArray();
        await outcomes.RecordAsync(OutcomeEvent.From(message), cancellation);
        var carts = interactions.Where(ShowsFullCart).Select(item =>
            new ViewedCart(GetVisitor(item), [.. item.ProductIds!], item.OccurredAt)).ToArray();
        await visitors.RecordAsync(
            new VisitorUpdate(entry)
            {
                Interactions = history,
                Days = days,
                Carts = carts,
                Searches = [.. interactions.Where(IsSearch).Select(ToSearch)],
            },
            cancellation);

        // Carts are written before the message is acknowledged. Lists may be updated slightly later.
        await imported.AddAsync(
            [.. interactions.Where(item => item.Backfill).Select(GetVisitor).Distinct()], cancellation);
        var live = interactions.Where(item => !item.Backfill).ToArray();
        var cartOwners = live.SelectMany(ToInteractions).Where(one => one.AffectsCart)
            .Select(one => one.Visitor)
            .Concat(live.Where(ShowsFullCart).Select(GetVisitor))
            .Concat(await links.MergeAsync(
                live.Select(item => (GetVisitor(item), item.OccurredAt)), cancellation))
            .ToHashSet();
        if (cartOwners.Count > 0)
        {
            await updater.ApplyAsync(cartOwners, cancellation);
        }

        updater.Enqueue(live.Select(GetVisitor).Where(visitor => !cartOwners.Contains(visitor)));
    }

    private static bool IsRelevant(Interaction item) =>
        !item.Source.IsBot
        && (item.CustomerId ?? item.AnonymousId) is not null
        && (ShowsCart(item) || IsProductEvent(item) || IsSearch(item));

    private static bool IsSearch(Interaction item) => item
        is { Kind: InteractionKind.Searched, Query.Length: > 0 }
        or { Kind: InteractionKind.ListViewed or InteractionKind.PageViewed, Category.Length: > 0 };

    private static SearchRow ToSearch(Interaction item) => new()
    {
        Visitor = GetVisitor(item),
        Text = CleanText.Truncate(item.Query ?? item.Category!, MaxSearchLength),
        IsCategory = item.Query is null,
        At = item.OccurredAt,
    };

    private static bool IsProductEvent(Interaction item) =>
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
    private static bool ShowsFullCart(Interaction item) =>
        item.Kind == InteractionKind.CartViewed && item.ProductIds?.Count < MaxCartProducts;

    private static string GetVisitor(Interaction item) => Visitor.From(item.CustomerId, item.AnonymousId)!;

    // A cart view implies that its products are in the cart, even if no add event was received.
    private static IEnumerable<ProductInteraction> ToInteractions(Interaction item) => ShowsCart(item)
        ? item.ProductIds!.Select(
            product => new ProductInteraction(GetVisitor(item), product, ProductAction.Added, item.OccurredAt))
        : IsSearch(item) ? []
        : [new(GetVisitor(item), item.ProductId!, GetKind(item), item.OccurredAt) { Rating = (float?)item.Rating }];

    private static bool IsPositiveSignal(Interaction item) =>
        IsProductEvent(item)
        && item.Kind != InteractionKind.ProductRemoved
        && !(item.Rating < ProductInteraction.MinPositiveRating);

    private static ProductAction GetKind(Interaction item) => item.Kind switch
    {
        InteractionKind.ProductAdded => ProductAction.Added,
        InteractionKind.ProductRemoved => ProductAction.Removed,
        InteractionKind.ProductWished => ProductAction.Wished,
        _ => ProductAction.Seen,
    };

    private static ProductDay ToDay(Interaction item)
    {
        var day = new ProductDay(item.ProductId!, DateOnly.FromDateTime(item.OccurredAt.UtcDateTime))
        {
            Visitor = GetVisitor(item),
        };
        return item.Kind == InteractionKind.ProductAdded ? day with { Carts = 1 } : day with { Views = 1 };
    }
}
