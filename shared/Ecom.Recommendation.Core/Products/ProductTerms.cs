namespace Ecom.Recommendation.Products;

/// <summary>The terms that describe a product group.</summary>
/// <param name="Traits">The terms that say what it is: its own name, its brand and its main category.</param>
/// <param name="Attributes">The words of its public attributes, each combined with the attribute's name.</param>
/// <param name="Description">The words of its description in their order, after <see cref="InDescription"/>.</param>
/// <param name="All">All terms that find it, sorted, including those of variants and translations.</param>
internal sealed record ProductTerms(uint[] Traits, uint[] Attributes, uint[] Description, uint[] All)
{
    /// <summary>Returns the term that a word has in a description, where it says less than in a name.</summary>
    public static uint InDescription(uint term) => ~term;

    public bool Contains(uint term) => All.AsSpan().BinarySearch(term) >= 0;

    public bool IsSameAs(ProductTerms other) => Traits.SequenceEqual(other.Traits) && All.SequenceEqual(other.All);
}
