using Ecom.Contracts.Catalogue;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Products;

/// <summary>Tells a feed of products from single changes, which are published before it.</summary>
internal static class ProductFeeds
{
    private const int MaxLiveProducts = 10;

    /// <summary>Marks the products among events that were sent together, if there are many.</summary>
    public static IReadOnlyList<ReadEvent> Mark(IReadOnlyList<ReadEvent> events) =>
        events.Count(IsProduct) > MaxLiveProducts
            ? [.. events.Select(read => read with { IsInFeed = IsProduct(read) })]
            : events;

    private static bool IsProduct(ReadEvent read) => read.Message is ProductChanged;
}
