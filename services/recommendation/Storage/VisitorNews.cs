using Ecom.ServiceDefaults.Messaging;

namespace Ecom.Recommendation.Storage;

/// <summary>The visitor and product updates from one message.</summary>
internal sealed record VisitorNews(InboxEntry Message)
{
    public IReadOnlyCollection<ProductTouch> Touches { get; init; } = [];

    public IReadOnlyCollection<ProductDay> Days { get; init; } = [];

    public IReadOnlyCollection<ShownCart> Carts { get; init; } = [];

    public Basket? Basket { get; init; }

    public IReadOnlyCollection<SoldUnits> Sold { get; init; } = [];

    /// <summary>
    /// Whether it contains only views. Unlike carts, orders and ratings, these never remove a product from responses.
    /// </summary>
    public bool IsOnlyViews =>
        Carts.Count == 0 && Touches.All(touch => touch is { Kind: TouchKind.Seen, Rating: null });
}

/// <summary>The complete contents of a cart that a visitor viewed.</summary>
internal sealed record ShownCart(string Visitor, IReadOnlyCollection<string> ProductIds, DateTimeOffset At);
