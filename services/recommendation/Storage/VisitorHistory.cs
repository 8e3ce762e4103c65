namespace Ecom.Recommendation.Storage;

/// <summary>Histories that were read together.</summary>
/// <param name="Ticket">What is made from histories of a higher ticket is newer.</param>
/// <param name="Visitors">By visitor.</param>
internal sealed record VisitorHistories(long Ticket, IReadOnlyList<VisitorHistory> Visitors);

/// <summary>All that a visitor touched.</summary>
internal sealed record VisitorHistory
{
    // Bounds the work of one list and the size of what is kept: older events hardly change a list.
    private const int MostTouched = 500;

    public required string Visitor { get; init; }

    /// <summary>Newest first, without what is hidden or rated as bad; empty after an objection to profiling.</summary>
    public required string[] Products { get; init; }

    /// <summary>The strongest <see cref="Interest"/> in each of the products.</summary>
    public required int[] Interests { get; init; }

    /// <summary>The newest of the products, newest first, with the strongest interest in each.</summary>
    public IEnumerable<(string Product, Interest Interest)> Touched =>
        Products.Zip(Interests, (product, interest) => (product, (Interest)interest)).Take(MostTouched);

    public required string[] Bought { get; init; }

    /// <summary>Products that the visitor does not want to see, or rated as bad.</summary>
    public required string[] Hidden { get; init; }

    /// <summary>Products in the cart.</summary>
    public required string[] Carried { get; init; }

    /// <summary>Number of the segment that the customer is in; 0 if unknown.</summary>
    public int Segment { get; init; }
}

/// <summary>How much a visitor showed of liking a product, the strongest last.</summary>
internal enum Interest
{
    /// <summary>Looked at, clicked.</summary>
    Seen,

    /// <summary>Put on the wish list.</summary>
    Wished,

    /// <summary>Was put into the cart at some time.</summary>
    Carted,

    /// <summary>Rated, and not as bad.</summary>
    Rated,

    /// <summary>Bought.</summary>
    Bought,
}
