using System.Text.Json;
using Ecom.Import.Vendors;
using Ecom.Ingestion.Connectors.Shopify;

namespace Ecom.Ingestion.Connectors.Holds;

/// <summary>Tags a Shopify order and holds its fulfilment orders, or undoes that.</summary>
internal static class ShopifyHolds
{
    /// <summary>The order's tag, and the handle of each hold.</summary>
    private const string Tag = "ecom-fraud-review";

    private const string AddTag = $"tagsAdd(id: $id, tags: [\"{Tag}\"])";
    private const string RemoveTag = $"tagsRemove(id: $id, tags: [\"{Tag}\"])";

    private const string Hold = $$"""
        fulfillmentOrderHold(id: $id, fulfillmentHold: {
            handle: "{{Tag}}", reason: HIGH_RISK_OF_FRAUD, reasonNotes: "Ecom holds this order for a fraud review."
        })
        """;

    private static readonly Connection _parts =
        new("fulfillmentOrders", 25, "id status fulfillmentHolds { id handle heldByRequestingApp }");

    public static string Permission => $"Give the app these scopes: {string.Join(", ", ShopifySetup.HoldScopes)}.";

    public static async Task<HoldResult> WriteAsync(ShopifyApi api, DueHold hold)
    {
        var (order, edges) = await api.FindAsync(ShopifyQueries.Select("Order", hold.VendorId), "id name tags", _parts);
        if (order.Text("name") != hold.OrderId)
        {
            return HoldResult.Gone;
        }

        var parts = edges.ConvertAll(edge => edge.At("node"));
        var result = await (hold.IsWanted ? HoldAsync(api, parts) : ReleaseAsync(api, parts, hold));
        var isTagged = order.Items("tags").Any(tag => $"{tag}" == Tag);
        return !result.HasFailed && isTagged != hold.IsWanted
            && await ChangeAsync(api, order, hold.IsWanted ? AddTag : RemoveTag) is { } error
                ? HoldResult.Failed(hold, $"The order's tag cannot be changed. {error}")
                : result;
    }

    private static async Task<HoldResult> HoldAsync(ShopifyApi api, List<JsonElement> parts)
    {
        // Shopify creates the fulfilment orders shortly after the order.
        if (parts is [])
        {
            return HoldResult.NotYet("Shopify lists nothing to fulfil for this order yet.")
                with { RetryAfter = TimeSpan.FromMinutes(1) };
        }

        var open = parts.FindAll(part => part.Text("status") is not ("CLOSED" or "CANCELLED"));
        string? refusal = null;
        foreach (var part in open.Where(part => !part.Items("fulfillmentHolds").Any(IsOwn)))
        {
            refusal = await ChangeAsync(api, part, Hold) ?? refusal;
        }

        return open is [] ? new(HoldStates.NotHeld, "The order was already fulfilled or cancelled.")
            : refusal is null ? new(HoldStates.Held)
            : new(HoldStates.NotHeld, $"Some or all of its items cannot be held, so stop them yourself. {refusal}");
    }

    private static async Task<HoldResult> ReleaseAsync(ShopifyApi api, List<JsonElement> parts, DueHold hold)
    {
        var all = parts.SelectMany(part => part.Items("fulfillmentHolds"), (part, one) => (Part: part, Hold: one))
            .ToLookup(one => IsOwn(one.Hold));
        foreach (var (part, own) in all[true])
        {
            // Without holdIds, Shopify would release every hold.
            var release = $"fulfillmentOrderReleaseHold(id: $id, holdIds: [{ShopifyQueries.Quote(own.Text("id"))}])";
            if (await ChangeAsync(api, part, release) is { } error)
            {
                return HoldResult.Failed(hold, error);
            }
        }

        return all[false].Any() ? HoldResult.HeldByOthers : new(HoldStates.Released);
    }

    private static bool IsOwn(JsonElement hold) => hold.IsTrue("heldByRequestingApp") && hold.Text("handle") == Tag;

    /// <returns>Why Shopify refused the change, or null.</returns>
    private static async Task<string?> ChangeAsync(ShopifyApi api, JsonElement target, string mutation)
    {
        var data = await api.QueryAsync(
            $$"""mutation($id: ID!) { result: {{mutation}} { userErrors { message } } }""",
            new { id = target.Text("id") });
        return data.Items("result.userErrors") is [var error, ..] ? $"Shopify says: {error.Text("message")}" : null;
    }
}
