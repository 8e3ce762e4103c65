namespace Ecom.Recommendation.Products;

/// <summary>
/// A Bloom filter of brands, category levels and attribute values. It lets a search skip most groups without reading
/// their variants.
/// </summary>
internal static class TermBits
{
    public static UInt128 From(CatalogueProduct product)
    {
        var bits = From(product.Brand) | From(product.Category);
        foreach (var category in product.OtherCategories)
        {
            bits |= From(category);
        }

        foreach (var pair in product.Attributes)
        {
            bits |= FromAttribute(pair);
        }

        return bits;
    }

    /// <summary>Returns the bits of the value in "name:value".</summary>
    public static UInt128 FromAttribute(string pair) => From(pair.AsSpan(pair.IndexOf(':') + 1));

    /// <summary>Sets two bits for each level of a path, so that a category has the bits of its parents.</summary>
    public static UInt128 From(ReadOnlySpan<char> value)
    {
        var bits = UInt128.Zero;
        foreach (var level in value.Split('/'))
        {
            var hash = string.GetHashCode(value[level].Trim(), StringComparison.OrdinalIgnoreCase);
            bits |= (UInt128.One << (hash & 127)) | (UInt128.One << ((hash >> 7) & 127));
        }

        return bits;
    }

    /// <summary>Returns whether the bits include one alternative of every requirement that has any.</summary>
    public static bool MayMatch(UInt128 bits, UInt128[][] requirements)
    {
        foreach (var alternatives in requirements)
        {
            var isMet = alternatives.Length == 0;
            foreach (var wanted in alternatives)
            {
                isMet |= (bits & wanted) == wanted;
            }

            if (!isMet)
            {
                return false;
            }
        }

        return true;
    }
}
