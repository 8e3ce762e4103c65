using Ecom.Contracts.Catalogue;
using Ecom.Ingestion.Envelopes;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Tables;

namespace Ecom.Ingestion.Products;

/// <summary>
/// Reads the descriptive fields of a product. Shop systems use the same names for other things, such as
/// <c>"type": "simple"</c>, so an invalid value is reported as ignored and the product is accepted.
/// </summary>
internal static class ProductDetails
{
    private const int MaxDescriptionLength = 5000;
    private const int MaxUrlLength = 2000;
    private const int MaxComponents = 100;
    private const int MaxQuantity = 1_000_000;

    public static ProductChanged AddTo(ProductChanged product, Fields sent)
    {
        var fields = sent.Lenient;
        return product with
        {
            Names = ProductAttributes.ReadTexts(fields, ProductFields.GetNamesField(fields)),
            Type = Type(fields),
            Group = fields.Id("group"),
            GroupName = fields.Description("group_name"),
            Options = ProductAttributes.ReadTexts(fields, "options"),
            Description = fields.Text("description") is { } text
                ? CleanText.Truncate(text, MaxDescriptionLength)
                : null,
            ImageUrl = Link(fields, "image_url"),
            Url = Link(fields, "url"),
            Components = Components(fields),
        };
    }

    private static string Type(Fields fields)
    {
        var type = fields.Text("type")?.ToLowerInvariant() ?? ProductTypes.Goods;
        if (type is ProductTypes.Goods or ProductTypes.GiftCard or ProductTypes.Tip or ProductTypes.Shipping
            or ProductTypes.Fee)
        {
            return type;
        }

        fields.Fail(Reasons.ValueUnknown, "type", "goods, gift_card, tip, shipping or fee");
        return ProductTypes.Goods;
    }

    private static string? Link(Fields fields, string name)
    {
        if (fields.Text(name) is not { } text)
        {
            return null;
        }

        // Shop themes often write the addresses of images without a scheme.
        var address = text.StartsWith("//", StringComparison.Ordinal) ? $"https:{text}" : text;
        if (Uri.TryCreate(address, UriKind.Absolute, out var url)
            && url is { Scheme: "http" or "https", UserInfo: "", AbsoluteUri.Length: <= MaxUrlLength })
        {
            return url.AbsoluteUri;
        }

        fields.Fail(
            Reasons.UrlInvalid, name, $"an http or https URL without a password, at most {MaxUrlLength} characters");
        return null;
    }

    // A bundle with a part missing would be wrong, so one invalid component discards the list.
    private static BundleComponent[]? Components(Fields fields)
    {
        if (fields.Array("components") is not { } items || items.GetArrayLength() == 0)
        {
            return null;
        }

        var errors = new EventErrors();
        var parts = items.EnumerateArray().Take(MaxComponents + 1).Select(item => new Fields(item, "", errors))
            .Select(part => (Id: part.Id("product_id") ?? part.Id("sku"), Quantity: part.Integer("quantity") ?? 1))
            .ToArray();
        if (errors.Rejection is not null || parts.Length > MaxComponents
            || parts.Any(part => part.Id is null || part.Quantity is < 1 or > MaxQuantity))
        {
            fields.Fail(
                Reasons.OutOfRange,
                "components",
                $"at most {MaxComponents}, each with a product_id and a whole quantity from 1 to {MaxQuantity}");
            return null;
        }

        return [.. parts.GroupBy(part => part.Id!).Select(same =>
            new BundleComponent { ProductId = same.Key, Quantity = same.Sum(part => part.Quantity) })];
    }
}
