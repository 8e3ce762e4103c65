using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Lists.Content;

/// <summary>The terms that describe a product group.</summary>
/// <param name="Group">The group.</param>
/// <param name="Traits">The terms that it is compared by: its own name, its brand and its main category.</param>
/// <param name="All">The sorted terms that find it, including those of variants and translations.</param>
internal sealed record ProductText(Product Group, uint[] Traits, uint[] All)
{
    // Limits the work for a name that is stuffed with keywords.
    private const int MaxTraits = 24;

    /// <summary>Returns the text of a group, which is the previous instance if no term has changed.</summary>
    /// <param name="group">The group.</param>
    /// <param name="previous">Its earlier text, if any.</param>
    /// <param name="categories">Caches the terms of category paths across calls.</param>
    public static ProductText Create(Product group, ProductText? previous, Dictionary<string, uint[]> categories)
    {
        var main = group.Facts.Master;
        CatalogueProduct[] masters =
            [.. group.Members.DefaultIfEmpty(group).Select(one => one.Facts.Master).OfType<CatalogueProduct>()];
        var category = main?.Category ?? masters.Select(one => one.Category).FirstOrDefault(one => one is not null);
        uint[] traits =
        [
            .. (category is null ? [] : GetLevels(category))
                .Concat(Terms.FromText($"{main?.Brand} {main?.Name}")).Distinct().Take(MaxTraits),
        ];
        var paths = masters.SelectMany(one => one.OtherCategories.Append(one.Category)).OfType<string>().ToHashSet();
        var words = masters.SelectMany(GetTexts).Concat(paths).SelectMany(text => text?.Split(' ') ?? []).Distinct();
        uint[] all =
        [
            .. Terms.FromText(string.Join(' ', words)).Concat(paths.SelectMany(GetLevels)).Union(traits).Order(),
        ];
        return previous is not null && previous.Traits.SequenceEqual(traits) && previous.All.SequenceEqual(all)
            ? previous
            : new ProductText(group, traits, all);

        uint[] GetLevels(string path) =>
            categories.TryGetValue(path, out var terms) ? terms : categories[path] = [.. Terms.FromLevels(path)];
    }

    /// <summary>Returns the terms of one variant's names, brand and options.</summary>
    public static uint[] GetTerms(CatalogueProduct variant) =>
        [.. Terms.FromText(string.Join(' ', GetTexts(variant))).Distinct()];

    private static IEnumerable<string?> GetTexts(CatalogueProduct product)
    {
        var details = ProductDetails.Read(product);
        return [product.Name, product.Brand, .. details.Names?.Values ?? [], .. details.Options?.Values ?? []];
    }
}
