using System.Net;
using System.Text.RegularExpressions;
using Ecom.Import.Mappings;

namespace Ecom.Import.Products;

/// <summary>Reads the options, categories, description and links of a product.</summary>
internal static partial class ProductDetails
{
    private const int MaxDescriptionLength = 2000;
    private const int CardImageWidth = 600;
    private const string MagentoRoot = "Default Category";

    private static readonly string[] _numberedOptions = ["option1", "option2", "option3"];

    /// <summary>Returns the name with its variant, as Shopify's orders write it: "Shirt - Black / S".</summary>
    public static string? GetName(Record row, IReadOnlyList<Record> rows)
    {
        var options = _numberedOptions.Select(option => row[option]).OfType<string>().ToArray();
        var variant = row["variant"] == string.Join(' ', options) ? string.Join(" / ", options) : row["variant"];
        var name = row[Targets.Name] ?? rows.First(Targets.Name);
        return name is null || variant is null || FileProduct.IsParent(row) ? name : $"{name} - {variant}";
    }

    /// <summary>Returns the options of a variant by their lower-case names; null if it has none.</summary>
    public static Dictionary<string, string>? GetOptions(Record row, IReadOnlyList<Record> rows)
    {
        var options = GetByPrefix(row, Targets.Option, field => row[field]!) ?? [];
        foreach (var field in _numberedOptions.Where(field => row[field] is not null))
        {
            var name = row[$"{field}Name"] ?? rows.First($"{field}Name") ?? field;
            options[name.Replace(':', ' ').Trim().ToLowerInvariant()] = row[field]!;
        }

        return options.Count > 0 ? options : null;
    }

    /// <summary>Parses a list such as "sku=TEE-S,size=S|sku=TEE-M,size=M" or "TEE-S|TEE-M".</summary>
    public static IEnumerable<(string Id, Dictionary<string, string> Options)> ParseVariants(string list)
    {
        foreach (var variant in list.Split('|', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            var options = variant.Split(',').Select(pair => pair.Split('=', 2, StringSplitOptions.TrimEntries))
                .Where(pair => pair.Length == 2).DistinctBy(pair => pair[0]).ToDictionary(one => one[0], one => one[1]);
            yield return (options.Remove("sku", out var sku) ? sku : variant, options);
        }
    }

    /// <summary>Returns the values of fields such as "attribute.colour" by name; null if there are none.</summary>
    public static Dictionary<string, T>? GetByPrefix<T>(Record row, string prefix, Func<string, T> read) => row.Table
        .Fields.Where(field => field.StartsWith(prefix, StringComparison.Ordinal) && row[field] is not null)
        .ToDictionary(field => field[prefix.Length..], read) is { Count: > 0 } values ? values : null;

    /// <summary>Splits a comma-separated list. Returns one category as text and several as an array.</summary>
    public static object? SplitCategories(string? list)
    {
        var categories = UnescapedComma().Split(list ?? "")
            .Select(path => path.Replace(@"\,", ",", StringComparison.Ordinal).Trim())
            .Select(path => path.StartsWith(MagentoRoot, StringComparison.Ordinal)
                ? path[MagentoRoot.Length..].TrimStart('/') : path)
            .Where(path => path.Length > 0).Distinct().ToArray();
        return categories.Length > 1 ? categories : categories.FirstOrDefault();
    }

    /// <summary>Converts a description in HTML to plain text of limited length.</summary>
    public static string? ToPlainText(string? html)
    {
        var text = string.Join(' ', WebUtility.HtmlDecode(Markup().Replace(InlineTag().Replace(html ?? "", ""), " "))
            .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        return text.Length == 0 ? null : text.Length <= MaxDescriptionLength ? text
            : text[..(MaxDescriptionLength - (char.IsLowSurrogate(text[MaxDescriptionLength]) ? 1 : 0))];
    }

    /// <summary>Returns the first address of a list; null if it is not a web address, such as a file name.</summary>
    public static string? GetFirstUrl(string? list) =>
        list?.StartsWith("http", StringComparison.OrdinalIgnoreCase) == true
            ? NextUrl().Split(list, 2)[0].Trim() : null;

    /// <summary>Returns the first picture of a list. Shopify's servers scale it to the width of a card.</summary>
    public static string? GetCardImage(string? list) =>
        GetFirstUrl(list) is var url && url?.StartsWith("https://cdn.shopify.com/", StringComparison.Ordinal) == true
            && !url.Contains("width=", StringComparison.Ordinal)
            ? $"{url}{(url.Contains('?', StringComparison.Ordinal) ? '&' : '?')}width={CardImageWidth}"
            : url;

    [GeneratedRegex(@"(?<!\\),")]
    private static partial Regex UnescapedComma();

    [GeneratedRegex("[,|;] ?(?=https?://)")]
    private static partial Regex NextUrl();

    [GeneratedRegex(@"</?(?:a|b|i|u|em|strong|span)\b[^<>]*>", RegexOptions.IgnoreCase)]
    private static partial Regex InlineTag();

    // WooCommerce's export writes a line break as a backslash and an n.
    [GeneratedRegex(@"<(?:style|script)\b[^<]*|<[/!a-z][^<>]*>|\\n", RegexOptions.IgnoreCase)]
    private static partial Regex Markup();
}
