using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>
/// Reads an event's product id from <c>product_id</c>, then <c>sku</c>, then <c>id</c>, which the first version of
/// Segment's specification used.
/// </summary>
internal static class ProductIds
{
    /// <summary>Returns the id, or null if there is none.</summary>
    public static string? Find(Fields fields) => fields.Id("product_id") ?? fields.Id("sku") ?? fields.Id("id");

    /// <summary>Returns the id, or records an error if it is missing.</summary>
    public static string Read(Fields fields) => Find(fields) ?? fields.RequiredId(
        fields.IsMissing("product_id") && !fields.IsMissing("sku") ? "sku" : "product_id", Reasons.ProductIdMissing);
}
