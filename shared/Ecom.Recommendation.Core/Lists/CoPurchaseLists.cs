using System.Collections.Frozen;
using Ecom.Algorithms.Recommendation;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Lists;

/// <summary>Caches the co-purchased products of each product, with their counts, in each replica.</summary>
internal sealed class CoPurchaseLists(Catalogue catalogue)
{
    // These limit the memory and time of a count. Wholesale baskets do not indicate which products belong together.
    public const int MaxBaskets = 100_000;
    public const int MaxBasketSize = 200;

    // Chance puts one independent pair in 40 this far above its expected count.
    private const double MinLogLikelihoodRatio = 3.84;

    private volatile FrozenDictionary<string, BoughtTogether[]> _lists =
        FrozenDictionary<string, BoughtTogether[]>.Empty;

    /// <summary>Returns the groups bought together with a product's group, best first.</summary>
    public BoughtTogether[] GetPartners(string productId) =>
        _lists.GetValueOrDefault(catalogue.GetGroupId(productId)) ?? _lists.GetValueOrDefault(productId, []);

    public Product GetProduct(string productId) => catalogue.Intern(productId);

    /// <summary>
    /// Drops the partners that chance explains, such as bestsellers that are in many baskets anyway. The threshold
    /// rises with the number of partners, which approximates a Bonferroni correction.
    /// </summary>
    public static IReadOnlyList<CoPurchasePartner> KeepSignificant(IReadOnlyList<CoPurchasePartner> partners)
    {
        var min = MinLogLikelihoodRatio + (2 * Math.Log(partners.Count));
        return [.. partners.Where(partner => partner.Evidence.LogLikelihoodRatio >= min)];
    }

    /// <summary>Counts the pairs of listed groups in baskets.</summary>
    public CoPurchase Count(IEnumerable<string[]> baskets, ListSettings settings, CancellationToken cancellation)
    {
        var ids = new IdIndex();
        var (rows, items) = (new List<int>(), new List<int>());
        var count = 0;
        foreach (var products in baskets)
        {
            foreach (var product in products.Select(catalogue.GetGroupId).Distinct()
                .Where(id => catalogue.Find(id) is not { IsHidden: true }))
            {
                rows.Add(count);
                items.Add(ids.Add(product));
            }

            count++;
        }

        return CoPurchase.Fit(
            Interactions.Create(count, ids.Count, [.. rows], [.. items]),
            ids.Ids,
            new() { Neighbours = ListSettings.SimilarLength, MinTogether = settings.TogetherMinBaskets },
            cancellation);
    }

    public void Replace(CoPurchase counts) => _lists =
        Enumerable.Range(0, counts.ItemIds.Count)
        .Select(item => (Id: counts.ItemIds[item], List: KeepSignificant(counts.GetPartners(item))))
        .Where(product => product.List.Count > 0)
        .ToFrozenDictionary(
            product => product.Id,
            product => product.List.Select(partner => new BoughtTogether(
                catalogue.Intern(counts.ItemIds[partner.Item]),
                partner.Score,
                partner.Evidence.Together,
                partner.Evidence.WithItem)).ToArray(),
            StringComparer.Ordinal);
}

/// <summary>A product that is bought together with another.</summary>
/// <param name="Product">The product.</param>
/// <param name="Score">Comparable between the lists of all products.</param>
/// <param name="Together">The number of baskets with both products.</param>
/// <param name="AnchorBaskets">The number of baskets with the other product.</param>
internal readonly record struct BoughtTogether(Product Product, float Score, int Together, int AnchorBaskets);
