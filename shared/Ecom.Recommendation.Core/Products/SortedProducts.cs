namespace Ecom.Recommendation.Products;

/// <summary>Keeps an array of products in ID order without sorting it again.</summary>
internal static class SortedProducts
{
    public static Comparer<Product> ById { get; } =
        Comparer<Product>.Create((one, other) => string.CompareOrdinal(one.Id, other.Id));

    /// <summary>Returns a copy with changed products added or removed, or the same array if none has to be.</summary>
    public static Product[] Update(Product[] sorted, IEnumerable<Product> changed, Func<Product, bool> belongs)
    {
        var edits = changed.Distinct().Order(ById)
            .Select(product => (Product: product, At: Array.BinarySearch(sorted, product, ById)))
            .Where(edit => belongs(edit.Product) == (edit.At < 0))
            .ToArray();
        if (edits.Length == 0)
        {
            return sorted;
        }

        var result = new Product[sorted.Length + edits.Sum(edit => edit.At < 0 ? 1 : -1)];
        var (read, written) = (0, 0);
        foreach (var (product, at) in edits)
        {
            var length = (at < 0 ? ~at : at) - read;
            Array.Copy(sorted, read, result, written, length);
            (read, written) = (read + length, written + length);
            if (at < 0)
            {
                result[written++] = product;
            }
            else
            {
                read++;
            }
        }

        Array.Copy(sorted, read, result, written, sorted.Length - read);
        return result;
    }
}
