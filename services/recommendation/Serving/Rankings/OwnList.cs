using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;
using Ecom.Shops.Cleaning;

namespace Ecom.Recommendation.Serving.Rankings;

/// <summary>The caller's list, resolved against the catalogue.</summary>
internal sealed class OwnList
{
    // The usual 60 would keep a favourite from the end of a long list off the first page.
    private const double RankOffset = 10;

    private readonly List<ListEntry> _entries;
    private readonly List<ListEntry> _rankable;

    public OwnList(string[] ids, Catalogue catalogue, VisitorState state, DateTimeOffset now)
    {
        _entries = new(ids.Length);
        var (seen, groups) = (new HashSet<string>(ids.Length), new HashSet<Product>(ids.Length));
        for (var at = 0; at < ids.Length; at++)
        {
            var product = catalogue.Find(ids[at]) ?? catalogue.Find(CleanText.ForLookup(ids[at])!);
            if (!seen.Add(product?.Id ?? ids[at]))
            {
                Duplicates.Add(ids[at]);
                continue;
            }

            var unranked = product is null || product.Facts.IsMissing ? "unknown"
                : !(product.IsVariant ? product.Facts.CanBeSoldAt(now) : product.IsAvailableAt(now)) ? "unavailable"
                : state.HasHidden(product.Group) ? "hidden"
                : !groups.Add(product.Group) ? "same_group"
                : null;

            var shown = unranked is "unavailable" && !product!.IsPublishedAt(now) ? null : product;
            _entries.Add(new ListEntry(at + 1, ids[at], shown, FindOffer(shown, now), unranked));
        }

        _rankable = _entries.FindAll(entry => entry.Unranked is null);
        Products = [.. _rankable.Select(entry => entry.Product!)];
    }

    /// <summary>The products that can be ranked, in the caller's order.</summary>
    public Product[] Products { get; }

    public HashSet<string> Duplicates { get; } = [];

    /// <summary>
    /// Combines the caller's order with the order by taste and then popularity, by weighted reciprocal rank fusion
    /// (Cormack, Clarke and Büttcher, SIGIR 2009). The other entries follow.
    /// </summary>
    /// <param name="taste">A score for each of <see cref="Products"/>, or null.</param>
    /// <param name="popular">The most popular groups, which are more recent than the products' ranks.</param>
    /// <param name="weight">The weight of the second order. With 0, no entry moves.</param>
    public List<ListEntry> Sort(float[]? taste, RankedProduct[] popular, double weight)
    {
        if (weight == 0)
        {
            return _entries;
        }

        var demand = new Dictionary<Product, float>(popular.Length);
        foreach (var (product, score) in popular)
        {
            demand[product.Group] = score;
        }

        var preferred = new (float Taste, float Demand, int Rank, int At)[Products.Length];
        for (var at = 0; at < preferred.Length; at++)
        {
            var group = Products[at].Group;
            var (liking, penalty) = (taste?[at] ?? 0, group.Rating?.Penalty ?? 0);
            liking = penalty < 1 ? liking - (penalty * Math.Abs(liking)) : float.MinValue;
            preferred[at] = (-liking, -(1 - penalty) * demand.GetValueOrDefault(group), group.Rank, at);
        }

        Array.Sort(preferred);
        var fused = new (double Score, int At)[preferred.Length];
        for (var rank = 0; rank < fused.Length; rank++)
        {
            var at = preferred[rank].At;
            fused[rank] = (-(weight / (RankOffset + rank)) - ((1 - weight) / (RankOffset + at)), at);
        }

        Array.Sort(fused);
        return [.. fused.Select(one => _rankable[one.At]), .. _entries.Where(entry => entry.Unranked is not null)];
    }

    private static CatalogueProduct? FindOffer(Product? parent, DateTimeOffset now)
    {
        foreach (var variant in parent is { IsVariant: false } ? parent.Group.Variants : [])
        {
            if (variant.Facts is { Master: { } master } facts && facts.CanBeSoldAt(now) && master.IsUnder(parent!.Id))
            {
                return master;
            }
        }

        return null;
    }
}

/// <summary>An id in the caller's list.</summary>
/// <param name="OriginalPosition">Its position in the request, starting at 1.</param>
/// <param name="Id">The id as it was given.</param>
/// <param name="Product">The product, or null if there are no fields to show.</param>
/// <param name="Offer">The available variant that completes the fields of a parent, or null.</param>
/// <param name="Unranked">Why it is not ranked, or null if it is.</param>
internal sealed record ListEntry(
    int OriginalPosition, string Id, Product? Product, CatalogueProduct? Offer, string? Unranked);
