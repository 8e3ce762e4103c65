using System.Text.Json;
using Ecom.Import.Vendors;
using Ecom.Ingestion.Connectors.Pulls;
using static Ecom.Ingestion.Connectors.WooCommerce.WooCommercePayments;

namespace Ecom.Ingestion.Connectors.Holds;

/// <summary>Puts a WooCommerce order on hold, or undoes that.</summary>
/// <remarks>A status has no owner, so a custom field that changes in the same request says whose hold it is.</remarks>
internal static class WooCommerceHolds
{
    public const string Permission = "Give the key the permission Read/Write.";

    private const string OnHold = "on-hold";
    private const string Processing = "processing";
    private const string ReviewField = "ecom_fraud_review";
    private const string Held = "held";
    private const string Flagged = "flagged";
    private const string Cleared = "cleared";
    private const string Note = "Ecom has flagged this order for a fraud review.";

    /// <summary>Returns whether someone has changed the status of an order that Ecom held.</summary>
    public static bool WasLifted(JsonElement order) =>
        GetField(order, ReviewField) == Held && order.Text("status") != OnHold;

    public static async Task<HoldResult> WriteAsync(VendorApi api, DueHold hold)
    {
        var path = api.Connector.Protocol.PlanOrder(hold.VendorId).Path;
        try
        {
            // The parameter gets past a cache, whose copy could make a cancelled order look held.
            var order = (await api.SendAsync($"{path}?_={Guid.NewGuid():N}")).Body;
            return (order.Text("number") ?? throw new JsonException()) != hold.OrderId ? HoldResult.Gone
                : hold.IsWanted ? await HoldAsync(api, path, order, hold.IsLifted || WasLifted(order))
                : await ReleaseAsync(api, path, order, hold.IsLifted);
        }
        catch (VendorException error)
            when (error.Response.Body.Text("code") == "woocommerce_rest_shop_order_invalid_id")
        {
            return HoldResult.Gone;
        }
    }

    private static bool IsHeldByEcom(JsonElement order) =>
        order.Text("status") == OnHold && GetField(order, ReviewField) == Held;

    private static async Task<HoldResult> HoldAsync(VendorApi api, string path, JsonElement order, bool isLifted)
    {
        var status = order.Text("status");
        var holds = !isLifted && (status == Processing || IsHeldByEcom(order));
        await UpdateAsync(api, path, order, holds ? Held : Flagged, holds ? OnHold : null);

        var notes = (await api.SendAsync($"{path}/notes")).Body;
        if (notes.ValueKind == JsonValueKind.Array && !notes.EnumerateArray().Any(one => one.Text("note") == Note))
        {
            await api.SendAsync($"{path}/notes", new { note = Note });
        }

        return holds ? new(HoldStates.Held)
            : isLifted ? new(HoldStates.NotHeld, $"Someone ended the hold in WooCommerce. Its status is {status}.")
            : status == OnHold ? HoldResult.NotYet("Someone else has already put the order on hold.")
            : new(HoldStates.NotHeld, $"Its status was already {status}.");
    }

    private static async Task<HoldResult> ReleaseAsync(VendorApi api, string path, JsonElement order, bool isLifted)
    {
        // Stripe's plug-in records the previous status when it holds an order for a dispute or review of its own.
        var isOwn = IsHeldByEcom(order) && !isLifted && GetField(order, "_stripe_status_before_hold") != OnHold;
        if (GetField(order, ReviewField) is not null)
        {
            await UpdateAsync(api, path, order, Cleared, isOwn ? Processing : null);
        }

        return !isOwn && order.Text("status") == OnHold ? HoldResult.HeldByOthers : new(HoldStates.Released);
    }

    private static async Task UpdateAsync(VendorApi api, string path, JsonElement order, string review, string? status)
    {
        var fields = new[] { new { key = ReviewField, value = review } };
        if (GetField(order, ReviewField) != review)
        {
            await api.SendAsync(path, status is null ? new { meta_data = fields } : new { meta_data = fields, status });
        }
    }
}
