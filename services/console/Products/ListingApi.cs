using Ecom.Api.Ingestion;
using Ecom.Console.Api;

namespace Ecom.Console.Products;

/// <summary>Changes whether products are listed, and says why one is not.</summary>
internal static class ListingApi
{
    public static IReadOnlyList<(string Value, string Text)> Reasons { get; } =
    [
        (ListingReasons.AddOn, "It seems to be an add-on, never ordered alone"),
        (ListingReasons.OrdersOnly, "It is in your orders, but not in your catalogue"),
        (ListingReasons.Shop, "Your shop hides it"),
        (ListingReasons.Choice, "Your team has unlisted it"),
    ];

    public static string? Describe(string? reason) => Reasons.FirstOrDefault(one => one.Value == reason).Text;

    public static string NameAction(CatalogueEntry product) =>
        (product.Listed ? "Unlist" : "List") + (product.Group is null ? "" : " all variants");

    /// <summary>Saves a choice for all variants, because a list would otherwise show another size.</summary>
    public static Task SetListedAsync(this ServiceApi api, CatalogueEntry product, bool? listed) =>
        api.SetListedAsync([product.Group ?? product.ProductId], listed);

    // Unlike a property, an entry is sent even if it is null.
    public static Task SetListedAsync(this ServiceApi api, string[] ids, bool? listed) =>
        api.Ingestion($"v1/listing").PostAsync(new Dictionary<string, object?> { ["ids"] = ids, ["listed"] = listed });
}
