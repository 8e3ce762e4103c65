using System.Text.Json;
using Ecom.Import.Events;
using Ecom.Import.Orders;
using Ecom.Import.Vendors;

namespace Ecom.Ingestion.Connectors.WooCommerce;

/// <summary>Reads the payment of a WooCommerce order from its status and from the fields of common gateways.</summary>
internal static class WooCommercePayments
{
    private const int MinTransactionIdLength = 8;

    /// <summary>Returns the value of an order's custom field.</summary>
    public static string? GetField(JsonElement order, string key) =>
        order.Items("meta_data").FirstOrDefault(field => field.Text("key") == key).Text("value");

    // An order does not list its attempts, so all of its failures are one decline.
    public static IEnumerable<OrderPayment> Read(JsonElement json, ShopOrder order)
    {
        var isPaid = IsPaid(json);
        if (IsOffline(json) || (!isPaid && json.Text("status") != "failed"))
        {
            yield break;
        }

        var id = PaymentJson.GetOrderPaymentId(order.Source, order.Id) + (isPaid ? "" : "-failed");
        string[] address = ["address_1", "address_2", "postcode", "city"];
        yield return new OrderPayment(id, json.Time("date_paid_gmt") ?? order.PlacedAt, order.Paid, isPaid)
        {
            Ip = json.Text("customer_ip_address"),
            OtherIds = [isPaid ? GetTransactionId(json) : GetDatabaseId(json, order)],
            Texts =
            [
                ("billing_address", OrderPayment.JoinAddress(json.At("billing"), address)),
                ("billing_country", json.Text("billing.country")),
                ("shipping_address", OrderPayment.JoinAddress(json.At("shipping"), address)),
                ("shipping_country", json.Text("shipping.country")),
                ("payment_method", GetMethod(json)),
                ("provider_risk", GetField(json, "_charge_risk_level") is var risk and not "not_assessed"
                    ? risk : null),
            ],
        };
    }

    // Stripe's plug-in and WooPayments keep an authorised order on hold until its payment is captured.
    private static bool IsPaid(JsonElement order) =>
        (order.Text("date_paid_gmt") ?? order.Text("date_paid")) is not null || order.Text("status") switch
        {
            "processing" or "completed" or "refunded" => true,
            "on-hold" => GetField(order, "_stripe_charge_captured") == "no"
                || GetField(order, "_intention_status") == "requires_capture",
            _ => false,
        };

    private static bool IsOffline(JsonElement order) => order.Text("payment_method") is { } method
        ? method is "cod" or "bacs" or "cheque" or "other"
        : order.Text("created_via") == "admin";

    // A decline shares no id with its charge, whose metadata may have this id instead of the order's number.
    private static string? GetDatabaseId(JsonElement json, ShopOrder order) =>
        json.Text("id") is { } id && id != order.Id ? $"order-id:{id}" : null;

    // Staff can type anything here, and a placeholder would join the payments of different orders.
    private static string? GetTransactionId(JsonElement order) =>
        order.Text("transaction_id") is { } id && (id.Split('_') is ["ch" or "py" or "pi", _, ..]
            || (id.Length >= MinTransactionIdLength && id.AsSpan().ContainsAnyInRange('1', '9'))) ? id : null;

    private static string? GetMethod(JsonElement order) => order.Text("payment_method") switch
    {
        "stripe" or "woocommerce_payments" => "card",
        "ppcp-gateway" => "paypal",
        var gateway => gateway,
    };
}
