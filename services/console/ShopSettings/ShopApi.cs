using Ecom.Api.Ingestion;
using Ecom.Console.Api;

namespace Ecom.Console.ShopSettings;

/// <summary>The request that all cards of the shop's settings share.</summary>
internal static class ShopApi
{
    /// <summary>Applies a change to the stored settings.</summary>
    /// <param name="api">The services.</param>
    /// <param name="change">Sets the card's fields.</param>
    /// <param name="edit">What the card's form started from, if it shows stored values.</param>
    public static Task ChangeShopAsync(
        this ServiceApi api, Func<ShopDescription, ShopDescription> change, RecordEdit? edit = null) =>
        api.Ingestion($"v1/shop").UpdateAsync<ShopDescription>(stored =>
        {
            // These two delete data, so only their own cards send them.
            var request = change(stored with { StoreContacts = null, StoreBirthdays = null });
            return edit is null ? request : edit.Merge(stored, request);
        });
}
