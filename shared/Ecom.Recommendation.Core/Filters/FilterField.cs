using System.Globalization;
using System.Text.Json;
using Ecom.Recommendation.Products;
using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;

namespace Ecom.Recommendation.Filters;

internal enum FieldKind
{
    Id,
    Group,
    Name,
    Brand,
    Category,
    Price,
    Rating,
    RatingCount,
    Attribute,
}

/// <summary>A field that an expression reads from the candidate, or from the product on the page.</summary>
internal sealed record FilterField(FieldKind Kind, bool IsOfPage, string Attribute = "")
{
    private const string PagePrefix = "page_";

    private static readonly Dictionary<string, FilterField> _named = (
        from prefix in new[] { "", PagePrefix }
        from kind in Enum.GetValues<FieldKind>()
        where kind != FieldKind.Attribute
        let name = JsonNamingPolicy.SnakeCaseLower.ConvertName(kind.ToString())
        select (prefix + name, new FilterField(kind, prefix.Length > 0))).ToDictionary();

    /// <summary>The types of all fields except attributes, whose types follow from their use.</summary>
    public static IEnumerable<KeyValuePair<string, RuleType>> Types => _named.Select(one =>
        KeyValuePair.Create(one.Key, one.Value.IsNumber ? RuleType.Number : RuleType.Text));

    public bool IsNumber => Kind is FieldKind.Price or FieldKind.Rating or FieldKind.RatingCount;

    /// <summary>Returns the field that a part of an expression names, or null.</summary>
    public static FilterField? From(Expression part) => part switch
    {
        FeatureReference feature => _named.GetValueOrDefault(feature.Name),
        Call { Arguments: [TextLiteral name] } call when IsAttribute(call.Function) =>
            new(FieldKind.Attribute, call.Function.StartsWith(PagePrefix, StringComparison.Ordinal), name.Value),
        _ => null,
    };

    public static bool IsAttribute(string function) =>
        function is "attribute" or "option" or "page_attribute" or "page_option";

    /// <summary>Reads a number, or a Boolean as 1 or 0. Anything else is NaN, which means missing.</summary>
    public static double ParseNumber(ReadOnlySpan<char> text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number
        : bool.TryParse(text, out var flag) ? flag ? 1 : 0
        : double.NaN;

    public double GetNumber(in FilterSubject subject) => (Kind, IsOfPage ? subject.Page : subject.Product) switch
    {
        (FieldKind.Price, { Price: { } price }) => price,
        (FieldKind.Rating, { Owner.Group.Rating: { } rating }) => rating.Mean,
        (FieldKind.RatingCount, { } product) => product.Owner?.Group.Rating?.Count ?? 0,
        _ => ParseNumber(GetText(subject)),
    };

    /// <summary>Returns the first value, which is empty if it is missing.</summary>
    public ReadOnlySpan<char> GetText(in FilterSubject subject)
    {
        var position = 0;
        return GetNext(subject, ref position);
    }

    /// <summary>Enumerates the values from position 0, until it returns an empty one.</summary>
    public ReadOnlySpan<char> GetNext(scoped in FilterSubject subject, scoped ref int position)
    {
        if ((IsOfPage ? subject.Page : subject.Product) is not { } product)
        {
            return default;
        }

        while (Kind == FieldKind.Attribute && position < product.Attributes.Length)
        {
            var pair = product.Attributes[position++];
            if (pair.Length > Attribute.Length && pair[Attribute.Length] == ':'
                && pair.StartsWith(Attribute, StringComparison.OrdinalIgnoreCase))
            {
                return pair.AsSpan(Attribute.Length + 1);
            }
        }

        // The outermost group comes first, because it is the one in responses.
        var outer = product.Ancestry?.OuterIds ?? [];
        return (Kind, position++) switch
        {
            (FieldKind.Id, 0) => product.ProductId,
            (FieldKind.Group, var at) when at < outer.Length => outer[^(at + 1)],
            (FieldKind.Group, var at) when at == outer.Length => product.GroupId ?? product.ProductId,
            (FieldKind.Name, 0) => product.Name,
            (FieldKind.Brand, 0) => product.Brand,
            (FieldKind.Category, 0) => product.Category,
            (FieldKind.Category, var at) when at <= product.OtherCategories.Length => product.OtherCategories[at - 1],
            _ => null,
        };
    }
}

/// <summary>The product to test, and the product on the page if there is one.</summary>
internal readonly record struct FilterSubject(CatalogueProduct? Product, CatalogueProduct? Page);
