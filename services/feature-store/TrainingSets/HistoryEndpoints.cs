using Ecom.FeatureStore.Customers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;

namespace Ecom.FeatureStore.TrainingSets;

/// <summary>Streams history for training, excluding customers who object to profiling.</summary>
internal static class HistoryEndpoints
{
    public static void MapHistory(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/history/interactions", GetInteractions)
            .WithName(nameof(GetInteractions))
            .WithSummary("Interactions with products, after <= time < before, oldest first, one JSON object per line.")
            .WithDescription("A weight of 0 is a dislike.")
            .Produces<InteractionRow>(contentType: "application/x-ndjson")
            .RequireScope(Scopes.Ops);
        app.MapGet("/v1/history/ratings", GetRatings)
            .WithName(nameof(GetRatings))
            .WithSummary("Ratings of products, after <= time < before, oldest first, one JSON object per line.")
            .Produces<InteractionRow>(contentType: "application/x-ndjson")
            .RequireScope(Scopes.Ops);
        app.MapGet("/v1/history/orders", GetOrders)
            .WithName(nameof(GetOrders))
            .WithSummary("Orders with their lines, after <= time < before, oldest first, one JSON object per line.")
            .WithDescription("refunded is an amount.")
            .Produces<OrderRow>(contentType: "application/x-ndjson")
            .RequireScope(Scopes.Ops);
        app.MapGet("/v1/history/visits", GetVisits)
            .WithName(nameof(GetVisits))
            .WithSummary("Hours in which known customers were in the shop, after <= time, oldest first, one JSON "
                + "object a line.")
            .WithDescription("knownAt is later than at if the customer signed in later.")
            .Produces<VisitRow>(contentType: "application/x-ndjson")
            .RequireScope(Scopes.Ops);
    }

    private static NdjsonResult<VisitRow> GetVisits(
        DateTimeOffset? after, VisitReader history, ObjectionStore objections, CancellationToken cancellation) =>
        new(objections.FilterAsync(
            history.ReadAsync(after, cancellation), row => (row.CustomerId, null), cancellation));

    private static NdjsonResult<InteractionRow> GetInteractions(
        DateTimeOffset? before,
        DateTimeOffset? after,
        InteractionReader history,
        ObjectionStore objections,
        CancellationToken cancellation) => new(objections.FilterAsync(
            history.InteractionsAsync(after, before, cancellation),
            row => (row.CustomerId, row.AnonymousId),
            cancellation));

    private static NdjsonResult<InteractionRow> GetRatings(
        DateTimeOffset? before,
        DateTimeOffset? after,
        InteractionReader history,
        ObjectionStore objections,
        CancellationToken cancellation) => new(objections.FilterAsync(
            history.RatingsAsync(after, before, cancellation),
            row => (row.CustomerId, row.AnonymousId),
            cancellation));

    private static NdjsonResult<OrderRow> GetOrders(
        DateTimeOffset? before,
        DateTimeOffset? after,
        InteractionReader history,
        ObjectionStore objections,
        CancellationToken cancellation) => new(objections.FilterAsync(
            history.OrdersAsync(after, before, cancellation),
            row => (row.CustomerId, row.AnonymousId),
            cancellation));
}
