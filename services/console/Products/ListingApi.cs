using Ecom.Api.Ingestion;
using Ecom.Console.Api;

namespace Ecom.Console.Products;

/// <summary>Changes whether products are listed, and says why one is not.</summary>
internal static class ListingApi
{
    public static IReadOnlyList<(string Value, string Text)> Reasons { get; } =
    [
        (ListingReasons.AddOn, "The checkout seems to add it"),
        (ListingReasons.OrdersOnly, "Only orders name it"),
        (ListingReasons.Shop, "Your shop hides it"),
        (ListingReasons.Choice, "Your team has unlisted it"),
    ];

    public static string? Describe(string? reason) => Reasons.FirstOrDefault(one => one.Value == reason).Text;

    public static Task SetListedAsync(this ServiceApi api, string[] ids, bool? listed) =>
        api.Ingestion($"v1/listing").PostAsync(new { ids, listed });
}
