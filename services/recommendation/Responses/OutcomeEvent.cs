using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Ledger;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Responses;

/// <summary>A visitor action that may be an outcome of a response.</summary>
internal sealed record OutcomeEvent
{
    public required Guid EventId { get; init; }

    public required string ProductId { get; init; }

    /// <summary>The kind: click, cart, buy, or cancel, which reverses a buy.</summary>
    public required string Kind { get; init; }

    /// <summary>
    /// The response that led to the action. If null, the visitor's last reaction to the product determines it.
    /// </summary>
    public string? AnswerId { get; init; }

    /// <summary>The order ID of a purchase.</summary>
    public string? OrderId { get; init; }

    public string? CustomerId { get; init; }

    public string? AnonymousId { get; init; }

    /// <summary>Minor units of the base currency.</summary>
    public long Amount { get; init; }

    /// <summary>The part of the amount that is not net sales, such as tax and order discounts.</summary>
    public long Deductions { get; init; }

    public required DateTimeOffset OccurredAt { get; init; }

    /// <summary>The <see cref="Visitor"/> keys of the customer and the browser.</summary>
    public IEnumerable<string> Visitors => Visitor.GetKeys(CustomerId, AnonymousId);

    /// <summary>
    /// Returns the clicks on recommended products and all cart additions, excluding imported history and bots.
    /// </summary>
    public static IReadOnlyList<OutcomeEvent> From(InteractionsRecorded message) =>
        [.. message.Interactions
            .Where(item => !item.Backfill && !item.Source.IsBot && item.ProductId is not null)
            .Select(item => (Item: item, Kind: GetKind(item)))
            .Where(found => found.Kind is not null)
            .Select(found => new OutcomeEvent
            {
                EventId = found.Item.EventId,
                ProductId = found.Item.ProductId!,
                Kind = found.Kind!,
                AnswerId = found.Item.RecommendationId,
                CustomerId = found.Item.CustomerId,
                AnonymousId = found.Item.AnonymousId,
                OccurredAt = found.Item.OccurredAt,
            })];

    /// <summary>Returns one event for each order line.</summary>
    public static IReadOnlyList<OutcomeEvent> From(OrderPlaced order) =>
        order.Backfill || order.Source.IsBot
            ? []
            : [.. order.GetLines().Select(sold => new OutcomeEvent
            {
                EventId = order.EventId,
                ProductId = sold.Line.ProductId,
                Kind = "buy",
                OrderId = order.OrderId,
                CustomerId = order.CustomerId,
                AnonymousId = order.AnonymousId,
                Amount = sold.Line.GetBaseAmount(),
                Deductions = sold.Line.GetBaseAmount() - sold.Entries.SumNetSales(),
                OccurredAt = order.PlacedAt,
            })];

    // A storefront may report the click or only the resulting page view. They count once per response and product.
    private static string? GetKind(Interaction item) => item.Kind switch
    {
        InteractionKind.ProductAdded => "cart",
        InteractionKind.RecommendationClicked or InteractionKind.ProductClicked or InteractionKind.ProductViewed
            when item.RecommendationId is not null => "click",
        _ => null,
    };
}
