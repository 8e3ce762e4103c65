using Ecom.ServiceDefaults.Messaging;

namespace Ecom.Recommendation.Storage;

/// <summary>What a message tells of visitors and products.</summary>
internal sealed record VisitorNews(InboxEntry Message)
{
    public IReadOnlyCollection<ProductTouch> Touches { get; init; } = [];

    public IReadOnlyCollection<ProductDay> Days { get; init; } = [];

    public IReadOnlyCollection<ShownCart> Carts { get; init; } = [];

    public Basket? Basket { get; init; }

    public IReadOnlyCollection<SoldUnits> Sold { get; init; } = [];

    /// <summary>Whether it takes no product out of anybody's answers, as carts, orders and ratings may.</summary>
    public bool IsOnlyViews =>
        Carts.Count == 0 && Touches.All(touch => touch is { Kind: TouchKind.Seen, Rating: null });
}

/// <summary>A visitor saw the whole cart: these products, and no others.</summary>
internal sealed record ShownCart(string Visitor, IReadOnlyCollection<string> ProductIds, DateTimeOffset At);
