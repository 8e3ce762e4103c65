namespace Ecom.Recommendation.Visitors;

/// <summary>A visitor's interaction with a product.</summary>
internal sealed record ProductInteraction(string Visitor, string ProductId, ProductAction Kind, DateTimeOffset At)
{
    /// <summary>The minimum positive rating. A lower rating is a dislike.</summary>
    public const float MinPositiveRating = 3;

    /// <summary>1 to 5; null if it was not rated.</summary>
    public float? Rating { get; init; }

    public bool IsView => Kind == ProductAction.Seen && Rating is null;

    /// <summary>Whether it indicates the contents of the cart.</summary>
    public bool AffectsCart =>
        Kind is ProductAction.Added or ProductAction.Removed or ProductAction.Missing or ProductAction.Bought;
}

/// <summary>The kind of interaction with a product.</summary>
internal enum ProductAction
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

    /// <summary>The visitor, or null if the event is never a repeat.</summary>
    public string? Visitor { get; init; }

    public bool IsRepeat { get; init; }

    public int Week => VisitorActivity.ToWeek(Day.DayNumber - DateOnly.FromDateTime(DateTime.UnixEpoch).DayNumber);
}
