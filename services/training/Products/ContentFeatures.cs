using Ecom.Algorithms.Recommendation;
using Ecom.Recommendation.Products;
using Ecom.Shops.Cleaning;

namespace Ecom.Training.Products;

/// <summary>Turns the terms by which serving compares products into the input of content-based models.</summary>
internal static class ContentFeatures
{
    // Scoring visits every product that shares a feature, so only the rarest details are kept.
    private const int MaxDetails = 12;
    private const float AttributeWeight = 0.7f;
    private const float DescriptionWeight = 0.35f;

    // Each band is 50 % more expensive than the previous one.
    private const double PriceStep = 1.5;

    /// <summary>Returns the groups × features matrix in the order of the IDs, or null if it would be empty.</summary>
    public static Interactions? CreateMatrix(IReadOnlyList<CatalogueProduct> catalogue, IReadOnlyList<string> groupIds)
    {
        var (groups, analyser) = (catalogue.ToLookup(one => one.GroupId ?? one.ProductId), new ProductAnalyser());
        var products = groupIds.Select(id => Analyse([.. groups[id]], analyser)).ToArray();
        var holders = products.SelectMany(one => one.Attributes.Concat(one.Description)).CountBy(term => term)
            .ToDictionary();
        var (index, rows, columns, weights) =
            (new Dictionary<uint, int>(), new List<int>(), new List<int>(), new List<float>());
        foreach (var (row, terms) in products.Index())
        {
            Add(row, terms.Traits, 1);
            Add(row, GetRarestShared(terms.Attributes), AttributeWeight);
            Add(row, GetRarestShared(terms.Description), DescriptionWeight);
        }

        return rows.Count == 0
            ? null
            : Interactions.Create(groupIds.Count, index.Count, [.. rows], [.. columns], [.. weights]);

        IEnumerable<uint> GetRarestShared(uint[] terms) =>
            terms.Where(term => holders[term] > 1).OrderBy(term => holders[term]).Take(MaxDetails);

        void Add(int row, IEnumerable<uint> terms, float weight)
        {
            foreach (var term in terms)
            {
                index.TryAdd(term, index.Count);
                rows.Add(row);
                columns.Add(index[term]);
                weights.Add(weight);
            }
        }
    }

    private static ProductTerms Analyse(CatalogueProduct[] members, ProductAnalyser analyser)
    {
        var main = members.MaxBy(one => one.Active);
        var terms = analyser.Analyse(main is null ? null : main with { Name = main.GroupName ?? main.Name }, members);
        string?[] facts =
        [
            main?.Brand is { } brand ? $"brand:{CleanText.Fold(brand)}" : null,
            main?.Price is > 0 and var price ? $"price:{(int)Math.Log(price, PriceStep)}" : null,
        ];
        return terms with
        {
            Traits = [.. terms.Traits, .. facts.OfType<string>().Select(one => (uint)IdHash.Compute(one))],
        };
    }
}
