using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>Names that mean the same: "Invoice No", "invoice_no" and "InvoiceNo"; "Quantité" and "quantite".</summary>
public static class ColumnName
{
    /// <summary>Letters and digits in lower case, without accents; the whole text if it has none.</summary>
    public static string Plain(string name)
    {
        // "Discount %" is not "Discount", nor "params.*" the column "params".
        var letters = PlainLetters.Of(
            name.Replace("%", "percent", StringComparison.Ordinal).Replace(".*", "all", StringComparison.Ordinal));
        return letters.Length > 0 ? letters : name.Trim();
    }

    /// <summary>A name and the currency at its end, as in "Price (EUR)" and "Total €"; null if there is none.</summary>
    public static (string Name, string? Currency) Split(string name)
    {
        var word = name.TrimEnd(')', ']', ' ');
        var start = word.LastIndexOfAny([' ', '(', '[', '_']) + 1;
        var currency = start > 0 ? CurrencySign.Code(word[start..]) : "";
        return CurrencySign.IsCurrency(currency) ? (word[..(start - 1)], currency) : (name, null);
    }

    /// <summary>Places of columns by their plain names; of several with one name the first counts.</summary>
    /// <param name="header">Names of the columns.</param>
    /// <param name="isCommon">
    /// Whether parts of objects go by short names too: "items.sku" is "Item SKU" and "SKU".
    /// </param>
    public static Dictionary<string, int> Places(IReadOnlyList<string> header, bool isCommon)
    {
        var places = header.Index().DistinctBy(column => Plain(column.Item))
            .ToDictionary(column => Plain(column.Item), column => column.Index);
        foreach (var (index, name) in isCommon ? header.Index() : [])
        {
            places.TryAdd(Plain(Split(name).Name), index);
        }

        if (isCommon && header.Any(name => name.Contains('.', StringComparison.Ordinal)))
        {
            var hasLines = header.Any(name => name.Contains('.', StringComparison.Ordinal)
                && Plain(name[name.LastIndexOf('.')..]) is "quantity" or "qty");
            foreach (var name in header.Index()
                .SelectMany(column => ShortNames(column.Item, hasLines).Select(name => (Name: name, column.Index)))
                .GroupBy(name => name.Name).Where(same => same.Count() == 1).Select(same => same.First()))
            {
                places.TryAdd(name.Name, name.Index);
            }
        }

        return places;
    }

    // What an object with lines says of itself, it says of an order.
    private static IEnumerable<string> ShortNames(string path, bool isOrder)
    {
        var parts = path.Split('.');
        return parts is [.., [.., not 's', 's'] above, var last] ? [Plain(above[..^1] + last), Plain(last)]
            : parts is [.., _, var end] ? [Plain(end)]
            : isOrder ? [Plain("order" + path)] : [];
    }
}
