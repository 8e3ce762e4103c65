using Ecom.Algorithms.Repurchase;

namespace Ecom.Recommendation.Visitors;

/// <summary>Histories that were read together.</summary>
/// <param name="Sequence">The sequence number of the read. Values built from a higher number are newer.</param>
/// <param name="Visitors">The histories, ordered by visitor.</param>
internal sealed record VisitorHistories(long Sequence, IReadOnlyList<VisitorHistory> Visitors);

/// <summary>All of a visitor's interactions with products.</summary>
internal sealed record VisitorHistory
{
    // Limits the work per list and the stored size. Older events barely affect a list.
    private const int MaxInteractions = 500;

    public required string Visitor { get; init; }

    /// <summary>
    /// The products, newest first, without hidden or disliked ones. It is empty after an objection to profiling.
    /// </summary>
    public required string[] Products { get; init; }

    /// <summary>The strongest <see cref="Interest"/> in each of the products.</summary>
    public required int[] Interests { get; init; }

    /// <summary>The newest of the products, newest first, with the strongest interest in each.</summary>
    public IEnumerable<(string Product, Interest Interest)> Interactions =>
        Products.Zip(Interests, (product, interest) => (product, (Interest)interest)).Take(MaxInteractions);

    /// <summary>When the visitor last interacted with each of the newest 20 products, in UTC.</summary>
    public DateTime[] Times { get; init; } = [];

    /// <summary>The viewed products, by their last view, newest first.</summary>
    public string[] Viewed { get; init; } = [];

    /// <summary>Whether searches are stored and may be used.</summary>
    public bool HasSearched { get; init; }

    /// <summary>The recent searches and viewed categories, newest first.</summary>
    public IEnumerable<SearchRow> Searches { get; init; } = [];

    /// <summary>What the visitor bought and kept. It is empty after an objection to profiling.</summary>
    public IEnumerable<Purchase> Purchases { get; init; } = [];

    public required string[] Bought { get; init; }

    /// <summary>The products that the visitor has hidden or rated poorly.</summary>
    public required string[] Hidden { get; init; }

    /// <summary>Products in the cart.</summary>
    public required string[] Carried { get; init; }

    /// <summary>Number of the segment that the customer is in; 0 if unknown.</summary>
    public int Segment { get; init; }
}

/// <summary>The level of interest that a visitor showed in a product, from weakest to strongest.</summary>
internal enum Interest
{
    /// <summary>Viewed or clicked.</summary>
    Seen,

    /// <summary>Added to the wishlist.</summary>
    Wished,

    /// <summary>Added to the cart at some point.</summary>
    Carted,

    /// <summary>Rated positively.</summary>
    Rated,

    /// <summary>Bought.</summary>
    Bought,
}
