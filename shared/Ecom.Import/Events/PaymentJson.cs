using System.Text.Json;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Events;

/// <summary>
/// Creates the payment events that fraud learns from, from payment files and from orders with a payment id.
/// </summary>
public static class PaymentJson
{
    // An event has these fields under the same names in snake case.
    private static readonly string[] _texts =
    [
        Targets.Email, "phone", "cardFingerprint", "cardScheme", "cardCountry", "cardBin", "cardFunding", "wallet",
        "providerRisk", "cvcResult", "threeDsResult", "billingCountry", "shippingCountry", "billingAddress",
        "shippingAddress",
    ];

    /// <summary>Creates the payment event of an order.</summary>
    public static PreparedEvent Attempt(
        EventJson json, ShopOrder order, IReadOnlyList<Record> rows, RowErrors errors) =>
        Write(json, rows, order.PlacedAt, order.Actor, errors, to =>
        {
            to.WriteNumber("amount", order.Paid);
            to.WriteBoolean("succeeded", true);
            WriteOrder(to, order);
            WriteOtherIds(to, order.Source == "shopify" ? [GetOrderPaymentId(order.Source, order.Id)] : []);
        });

    /// <summary>Creates a payment event from a payment file.</summary>
    public static PreparedEvent Attempt(
        EventJson json, IReadOnlyList<Record> rows, DateTimeOffset at, Actor actor, decimal amount, RowErrors errors) =>
        Write(json, rows, at, actor, errors, to =>
        {
            EventJson.Write(to, "order_id", rows.First(Targets.Order)?.Insert(0, rows[0].Table.OrderPrefix));
            to.WriteNumber("amount", amount);
            EventJson.Write(to, "currency", rows.Currency());
            EventJson.Write(to, "reported_by", rows.First("reportedBy"));
            EventJson.Write(to, "payment_method", rows.First("paymentMethod"));
            if (rows.With("succeeded")?.Flag("succeeded", errors) is { } succeeded)
            {
                to.WriteBoolean("succeeded", succeeded);
                EventJson.Write(to, "decline_code", succeeded ? null : rows.First("declineCode"));

                // All attempts of a payment intent share its id, but only one of them succeeds.
                var isOwnId = succeeded && rows.First("reportedBy") == "provider";
                WriteOtherIds(to, isOwnId ? [rows.First("paymentReference")] : []);
            }
        });

    /// <summary>Creates the chargeback event of a payment.</summary>
    public static PreparedEvent Dispute(EventJson json, IReadOnlyList<Record> rows, DateTimeOffset at, Actor actor)
    {
        var id = rows.First(Targets.Payment)!;
        return json.WriteVersion("Payment Disputed", $"{rows[0].Table.Source}-dispute-{id}", at, actor, to =>
        {
            to.WriteString("payment_id", id);
            EventJson.Write(to, "reason", rows.First("disputeReason"));
            EventJson.Write(to, "dispute_id", rows.First("dispute"));
            EventJson.Write(to, "category", rows.First("disputeCategory"));
            EventJson.Write(to, "status", rows.First("disputeStatus"));
        }) with
        {
            Rows = [.. rows.Select(row => row.Place)],
        };
    }

    /// <summary>Writes the ids by which a payment provider's refunds are matched with an order.</summary>
    public static void WriteIds(Utf8JsonWriter to, IReadOnlyList<Record> rows) =>
        WriteList(to, "payment_ids", [rows.First(Targets.Payment), rows.First("paymentReference")]);

    /// <summary>Returns the id of the payment that paid an order. Every report of the order can derive it.</summary>
    public static string GetOrderPaymentId(string source, string order) =>
        EventJson.MessageId($"{source}-{order.TrimStart('#')}");

    public static void WriteOtherIds(Utf8JsonWriter to, IReadOnlyList<string?> ids) =>
        WriteList(to, "other_ids", ids);

    /// <summary>Writes what all payments of an order have in common.</summary>
    public static void WriteOrder(Utf8JsonWriter to, ShopOrder order)
    {
        to.WriteString("reported_by", "shop");
        to.WriteString("order_id", order.Id);
        EventJson.Write(to, "currency", order.Currency);
        if (order.HasLines)
        {
            to.WriteStartArray("products");
            OrderEvents.WriteGoods(to, order, order.Sold, line => StatedFacts.WriteKind(to, line.Row));
            to.WriteEndArray();
        }
    }

    private static void WriteList(Utf8JsonWriter to, string name, IReadOnlyList<string?> values)
    {
        if (values.Any(value => value is not null))
        {
            to.WritePropertyName(name);
            JsonSerializer.Serialize(to, values.OfType<string>().Distinct());
        }
    }

    // A bank can check the postcode and the street separately, or only one of them.
    private static string? CombineAddressChecks(string? postcode, string? street) =>
        (postcode?.ToLowerInvariant(), street?.ToLowerInvariant()) switch
        {
            ("pass", "fail") or ("fail", "pass") => "partial",
            (null or "unchecked" or "unavailable", not null) => street,
            _ => postcode,
        };

    private static PreparedEvent Write(EventJson json, IReadOnlyList<Record> rows, DateTimeOffset at, Actor actor,
        RowErrors errors, Action<Utf8JsonWriter> writeOwn)
    {
        var id = rows.First(Targets.Payment)!;
        return json.Write("Payment Attempted", $"{rows[0].Table.Source}-payment-{id}", at, actor, to =>
        {
            to.WriteString("payment_id", id);
            writeOwn(to);
            EventJson.Write(to, "gift_card_amount", rows.Number("giftCardAmount", errors));
            EventJson.Write(to, "avs_result", CombineAddressChecks(rows.First("avsResult"), rows.First("avsStreet")));
            foreach (var field in _texts.Where(field => rows.With(field) is not null))
            {
                to.WriteString(JsonNamingPolicy.SnakeCaseLower.ConvertName(field), rows.First(field));
            }

            EventJson.Write(to, "terminal_id", rows.First("terminal"));
            WriteFields(to, rows);
        }) with
        {
            Rows = [.. rows.Select(row => row.Place)],
        };
    }

    private static void WriteFields(Utf8JsonWriter to, IReadOnlyList<Record> rows)
    {
        var fields = rows.Select(row => row.Table).Distinct().SelectMany(table => table.Fields)
            .Where(field => field.StartsWith(Targets.PaymentField, StringComparison.Ordinal)).Distinct()
            .ToDictionary(field => field[Targets.PaymentField.Length..], field => rows.First(field));
        if (fields.Count > 0)
        {
            to.WritePropertyName("fields");
            JsonSerializer.Serialize(to, fields);
        }
    }
}
