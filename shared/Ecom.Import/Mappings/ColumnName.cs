using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>
/// Normalises column names, so that "Invoice No", "invoice_no" and "InvoiceNo" match, as do "Quantité" and "quantite".
/// </summary>
public static class ColumnName
{
    /// <summary>
    /// Returns the letters and digits in lower case without accents, or the trimmed name if it has none.
    /// </summary>
    public static string Normalise(string name)
    {
        // Keep "Discount %" distinct from "Discount", and "params.*" from "params".
        var letters = TextFolding.Fold(
            name.Replace("%", "percent", StringComparison.Ordinal).Replace(".*", "all", StringComparison.Ordinal));
        return letters.Length > 0 ? letters : name.Trim();
    }

    /// <summary>
    /// Splits a trailing currency from a name, as in "Price (EUR)" and "Total €". The currency is null if there is
    /// none.
    /// </summary>
    public static (string Name, string? Currency) Split(string name)
    {
        var word = name.TrimEnd(')', '）', ']', ' ');
        var start = word.LastIndexOfAny([' ', '(', '（', '[', '_']) + 1;
        var currency = start > 0 ? CurrencySign.Code(word[start..]) : "";
        return CurrencySign.IsCurrency(currency) ? (word[..(start - 1)], currency) : (name, null);
    }

    /// <summary>Returns the column indexes by normalised name. If names repeat, the first column wins.</summary>
    /// <param name="header">Names of the columns.</param>
    /// <param name="isCommon">
    /// Whether nested fields also match short names: "items.sku" matches "Item SKU" and "SKU".
    /// </param>
    public static Dictionary<string, int> GetIndexes(IReadOnlyList<string> header, bool isCommon)
    {
        var indexes = header.Index().DistinctBy(column => Normalise(column.Item))
            .ToDictionary(column => Normalise(column.Item), column => column.Index);
        foreach (var (index, name) in isCommon ? header.Index() : [])
        {
            indexes.TryAdd(Normalise(Split(name).Name), index);
        }

        // Shopify puts the shop's own title before the key of a metafield: "Hide (product.metafields.seo.hidden)".
        foreach (var (index, name) in header.Index())
        {
            if (name.IndexOf("(product.metafields.", StringComparison.Ordinal) is > 0 and var key)
            {
                indexes.TryAdd(Normalise(name[key..]), index);
            }
        }

        if (isCommon && header.Any(name => name.Contains('.', StringComparison.Ordinal)))
        {
            var hasLines = header.Any(name => name.Contains('.', StringComparison.Ordinal)
                && Normalise(name[name.LastIndexOf('.')..]) is "quantity" or "qty");
            foreach (var name in header.Index()
                .SelectMany(column => ShortNames(column.Item, hasLines).Select(name => (Name: name, column.Index)))
                .GroupBy(name => name.Name).Where(same => same.Count() == 1).Select(same => same.First()))
            {
                indexes.TryAdd(name.Name, name.Index);
            }
        }

        return indexes;
    }

    // The top-level fields of an object with lines are order fields.
    private static IEnumerable<string> ShortNames(string path, bool isOrder)
    {
        var parts = path.Split('.');
        return parts is [.., [.., not 's', 's'] above, var last] ? [Normalise(above[..^1] + last), Normalise(last)]
            : parts is [.., _, var end] ? [Normalise(end)]
            : isOrder ? [Normalise("order" + path)] : [];
    }
}
