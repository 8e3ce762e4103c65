using System.Text.Json;
using Ecom.Import.Events;
using Ecom.Import.Orders;
using Ecom.Import.Vendors;

namespace Ecom.Ingestion.Connectors.Shopify;

/// <summary>Reads the attempts to pay for a Shopify order, and its disputes.</summary>
internal static class ShopifyPayments
{
    private const string Source = "shopify";

    // No bank can take these payments back.
    private static readonly HashSet<string> _ownGateways = new(StringComparer.OrdinalIgnoreCase)
    {
        "manual", "cash", "gift_card", "shopify_store_credit", "exchange-credit", "Cash on Delivery (COD)",
        "Bank Deposit", "Money Order",
    };

    public static IEnumerable<OrderPayment> Read(JsonElement json, ShopOrder order)
    {
        if (json.Text("source_name") == "pos")
        {
            return [];
        }

        // The body of a webhook has no transactions.
        var id = PaymentJson.GetOrderPaymentId(Source, order.Id);
        if (json.Items("transactions") is [])
        {
            return IsPaidOnline(json) ? [Describe(new(id, order.PlacedAt, order.Paid, true), json, json)] : [];
        }

        var attempts = json.Items("transactions").Where(IsAttempt).OrderBy(GetTime).ToList();
        var firstSuccess = attempts.FindIndex(HasSucceeded);
        return attempts.Select((attempt, index) => Describe(
            new OrderPayment(
                index == firstSuccess ? id : $"{Source}-transaction-{attempt.Text("id")}",
                GetTime(attempt) ?? order.PlacedAt,
                ShopifyColumns.GetMoney(attempt, "amount") ?? order.Paid,
                HasSucceeded(attempt)),
            json,
            attempt));
    }

    public static VendorEvents ReadDispute(JsonElement dispute, VendorOptions options)
    {
        if (options.OrderId is not { } order || dispute.Text("id") is not { } id)
        {
            return new VendorEvents { Errors = ["the dispute has no id or no order"] };
        }

        var at = new[] { dispute.Time("initiated_at"), dispute.Time("finalized_on") }.Max() ?? options.Now;
        var json = new EventJson(TimeSpan.Zero) { Backfill = options.IsHistory(at) };
        var actor = new Actor { Visitor = $"order-{order}" };
        var disputed = json.WriteVersion("Payment Disputed", $"{Source}-dispute-{id}", at, actor, to =>
        {
            to.WriteString("payment_id", PaymentJson.GetOrderPaymentId(Source, order));
            to.WriteString("order_id", order);
            to.WriteString("dispute_id", $"{Source}-{id}");
            to.WriteString("status", GetStatus(dispute));
            EventJson.Write(to, "reason", dispute.Text("reason"));
        });
        return new VendorEvents { Events = [disputed.Json] };
    }

    // Inquiries and chargebacks share their status words.
    private static string GetStatus(JsonElement dispute) => (dispute.Text("type"), dispute.Text("status")) switch
    {
        (_, "lost" or "accepted") => "lost",
        (_, "charge_refunded" or "prevented") => "refunded",
        ("inquiry", "won") => "closed",
        (_, "won") => "won",
        ("inquiry", _) => "inquiry",
        _ => "open",
    };

    private static bool IsPaidOnline(JsonElement order) =>
        order.Text("financial_status") is not (null or "pending" or "unpaid" or "expired" or "voided")
        && !order.Items("payment_gateway_names").DefaultIfEmpty().All(name => _ownGateways.Contains($"{name}"));

    private static bool IsAttempt(JsonElement transaction) =>
        transaction.Text("kind")?.ToLowerInvariant() is "sale" or "authorization"
        && transaction.Text("status") is "success" or "failure" or "error"
        && !transaction.IsTrue("manual_payment_gateway") && !_ownGateways.Contains(transaction.Text("gateway") ?? "");

    private static bool HasSucceeded(JsonElement transaction) => transaction.Text("status") == "success";

    private static DateTimeOffset? GetTime(JsonElement transaction) =>
        transaction.Time("processed_at") ?? transaction.Time("created_at");

    private static OrderPayment Describe(OrderPayment payment, JsonElement order, JsonElement transaction)
    {
        var (details, charge) = (transaction.At("payment_details"), FindCharge(transaction.At("receipt")));
        var (billing, shipping) = (order.At("billing_address"), order.At("shipping_address"));
        string[] address = ["address1", "address2", "zip", "city"];
        return payment with
        {
            Ip = order.Text("browser_ip") ?? order.Text("client_details.browser_ip"),

            // Shopify gives an order to the customer with its address, whether or not the buyer signed in.
            IsGuest = true,
            OtherIds = [charge.Text("id"), payment.Succeeded ? transaction.Text("payment_id") : null],
            Texts =
            [
                ("billing_address", OrderPayment.JoinAddress(billing, address)),
                ("billing_country", billing.Text("country_code")),
                ("shipping_address", OrderPayment.JoinAddress(shipping, address)),
                ("shipping_country", shipping.Text("country_code")),
                ("card_fingerprint", IdentifyCard(details)),
                ("card_bin", details.Text("credit_card_bin")),
                ("card_scheme", GetScheme(details)),
                ("card_country", charge.Text("payment_method_details.card.country")),
                ("wallet", details.Text("credit_card_wallet")?.ToLowerInvariant()),
                ("avs_result", details.Text("avs_result_code")),
                ("cvc_result", details.Text("cvv_result_code")),
                ("three_ds_result", charge.Text("payment_method_details.card.three_d_secure.result")),
                ("decline_code", transaction.Text("error_code")?.ToLowerInvariant()),
                ("provider_risk", payment.Succeeded ? GetRisk(order) : null),
                ("payment_method", GetScheme(details) is not null ? "card"
                    : details.Text("payment_method_name") ?? transaction.Text("gateway")
                        ?? order.Items("payment_gateway_names").Select(name => $"{name}").LastOrDefault()),
            ],
        };
    }

    // A receipt has no promised form. Those of Shopify Payments and Stripe are a charge, or contain one.
    private static JsonElement FindCharge(JsonElement receipt) =>
        new[] { receipt, receipt.At("latest_charge") }.Concat(receipt.Items("charges.data"))
            .FirstOrDefault(one => one.Text("object") == "charge");

    // Shopify states no fingerprint. Two cards of one range share these digits and their expiry very rarely.
    private static string? IdentifyCard(JsonElement details)
    {
        string?[] parts =
        [
            details.Text("credit_card_bin"),
            details.Text("credit_card_number") is [.., _, _, _, >= '0' and <= '9'] masked ? masked[^4..] : null,
            details.Text("credit_card_expiration_year"),
            details.Text("credit_card_expiration_month"),
        ];
        return parts.Contains(null) ? null : $"{Source}:{string.Join(':', parts)}";
    }

    private static string? GetScheme(JsonElement details) => details.Text("credit_card_company") switch
    {
        "American Express" => "amex",
        "Diners Club" => "diners",
        var name => name?.ToLowerInvariant(),
    };

    private static string? GetRisk(JsonElement order) => order.Text("risk.recommendation") switch
    {
        "ACCEPT" => "normal",
        "INVESTIGATE" => "elevated",
        "CANCEL" => "highest",
        _ => null,
    };
}
