using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Lists.Content;

/// <summary>A product group with its terms.</summary>
internal sealed record ProductText(Product Group, ProductTerms Terms)
{
    /// <summary>Returns the text of a group, which is the previous instance if no term has changed.</summary>
    public static ProductText Create(Product group, ProductText? previous, ProductAnalyser analyser)
    {
        var terms = analyser.Analyse(
            group.Facts.Master,
            [.. group.Members.DefaultIfEmpty(group).Select(one => one.Facts.Master).OfType<CatalogueProduct>()]);
        return previous is not null && previous.Terms.IsSameAs(terms) ? previous : new ProductText(group, terms);
    }
}
