using Ecom.Ingestion.Envelopes;
using Ecom.Shops.Cleaning;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>
/// Reads an event's product id from <c>product_id</c>, then <c>sku</c>, then <c>id</c>, which the first version of
/// Segment's specification used. If an event has both of the first two, the catalogue decides between them.
/// </summary>
internal static class ProductIds
{
    /// <summary>Returns the id, or null if there is none.</summary>
    public static string? Find(Fields fields, ProductIndex? catalogue) =>
        FindNamed(fields, catalogue) ?? fields.Id("id");

    /// <summary>Like <see cref="Find"/>, for events in which <c>id</c> can mean something else.</summary>
    public static string? FindNamed(Fields fields, ProductIndex? catalogue) =>
        FindSent(fields, catalogue) is not { } id ? null
        : Fields.ToText(fields.Value("variant_id")) is { } variant
            && catalogue?.FindByAlias(ProductIndex.GetVariantAlias(variant)) is { } known ? known
        : catalogue?.FindByAlias(id) ?? id;

    /// <summary>Returns the id, or records an error if it is missing.</summary>
    public static string Read(Fields fields, ProductIndex? catalogue) => Find(fields, catalogue) ?? fields.RequiredId(
        fields.IsMissing("product_id") && !fields.IsMissing("sku") ? "sku" : "product_id", Reasons.ProductIdMissing);

    private static string? FindSent(Fields fields, ProductIndex? catalogue) =>
        fields.Id("product_id") is not { } id ? fields.Id("sku")
        : catalogue is not null && Fields.ToText(fields.Value("sku")) is { Length: <= CleanText.MaxIdLength } sku
            && !Placeholders.Contains(sku) ? catalogue.Choose(id, sku)
        : id;
}
