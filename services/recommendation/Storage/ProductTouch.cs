namespace Ecom.Recommendation.Storage;

/// <summary>A visitor's interaction with a product.</summary>
internal sealed record ProductTouch(string Visitor, string ProductId, TouchKind Kind, DateTimeOffset At)
{
    /// <summary>The minimum positive rating. A lower rating is a dislike.</summary>
    public const float Good = 3;

    /// <summary>1 to 5; null if it was not rated.</summary>
    public float? Rating { get; init; }

    /// <summary>Whether it indicates the contents of the cart.</summary>
    public bool IsOfCart => Kind is TouchKind.Added or TouchKind.Removed or TouchKind.Missing or TouchKind.Bought;
}

/// <summary>The kind of interaction with a product.</summary>
internal enum TouchKind
{
    /// <summary>Viewed, clicked or reviewed.</summary>
    Seen,

    /// <summary>Added to the wishlist.</summary>
    Wished,

    /// <summary>Removed from the wishlist.</summary>
    Unwished,

    /// <summary>Added to the cart.</summary>
    Added,

    /// <summary>Removed from the cart.</summary>
    Removed,

    /// <summary>Missing from a cart that the visitor viewed.</summary>
    Missing,

    /// <summary>Purchased, which also removes it from the cart.</summary>
    Bought,
}

/// <summary>A product's event counts for one day of event time (UTC).</summary>
internal sealed record ProductDay(string ProductId, DateOnly Day)
{
    public int Orders { get; init; }

    public int Carts { get; init; }

    public int Views { get; init; }
}
