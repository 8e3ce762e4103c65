using System.Text.Json;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Events;

/// <summary>
/// Creates the payment events that fraud learns from, from payment files and from orders with a payment id.
/// </summary>
public static class PaymentJson
{
    private static readonly (string Field, string Name)[] _texts =
    [
        (Targets.Email, "email"),
        ("phone", "phone"),
        ("cardFingerprint", "card_fingerprint"),
        ("cardScheme", "card_scheme"),
        ("cardCountry", "card_country"),
        ("cardBin", "card_bin"),
        ("cardFunding", "card_funding"),
        ("avsResult", "avs_result"),
        ("cvcResult", "cvc_result"),
        ("threeDsResult", "three_ds_result"),
        ("billingCountry", "billing_country"),
        ("shippingCountry", "shipping_country"),
        ("billingAddress", "billing_address"),
        ("shippingAddress", "shipping_address"),
        ("terminal", "terminal_id"),
    ];

    /// <summary>Creates the payment event of an order.</summary>
    public static PreparedEvent Attempt(
        EventJson json, ShopOrder order, IReadOnlyList<Record> rows, RowErrors errors) =>
        Write(json, rows, order.PlacedAt, order.Actor, errors, to =>
        {
            to.WriteString("order_id", order.Id);
            to.WriteNumber("amount", order.Paid);
            EventJson.Write(to, "currency", order.Currency);
            to.WriteBoolean("succeeded", true);
            if (order.HasLines)
            {
                OrderEvents.WriteLines(to, order, order.Sold);
            }
        });

    /// <summary>Creates a payment event from a payment file.</summary>
    public static PreparedEvent Attempt(
        EventJson json, IReadOnlyList<Record> rows, DateTimeOffset at, Actor actor, decimal amount, RowErrors errors) =>
        Write(json, rows, at, actor, errors, to =>
        {
            EventJson.Write(to, "order_id", rows.First(Targets.Order));
            to.WriteNumber("amount", amount);
            EventJson.Write(to, "currency", rows.Currency());
            if (rows.With("succeeded")?.Flag("succeeded", errors) is { } succeeded)
            {
                to.WriteBoolean("succeeded", succeeded);
            }
        });

    /// <summary>Creates the chargeback event of a payment.</summary>
    public static PreparedEvent Dispute(EventJson json, IReadOnlyList<Record> rows, DateTimeOffset at, Actor actor)
    {
        var id = rows.First(Targets.Payment)!;
        return json.WriteVersion("Payment Disputed", $"{GetSource(rows)}-dispute-{id}", at, actor, to =>
        {
            to.WriteString("payment_id", id);
            EventJson.Write(to, "reason", rows.First("disputeReason"));
        }) with
        {
            Rows = [.. rows.Select(row => new SourceRow(row.Table.Number, row.Line))],
        };
    }

    /// <summary>Writes the ids by which a payment provider's refunds are matched with an order.</summary>
    public static void WriteIds(Utf8JsonWriter to, IReadOnlyList<Record> rows)
    {
        string?[] ids = [rows.First(Targets.Payment), rows.First("paymentReference")];
        if (ids is not [null, null])
        {
            to.WritePropertyName("payment_ids");
            JsonSerializer.Serialize(to, ids.OfType<string>().Distinct());
        }
    }

    private static PreparedEvent Write(EventJson json, IReadOnlyList<Record> rows, DateTimeOffset at, Actor actor,
        RowErrors errors, Action<Utf8JsonWriter> writeOwn)
    {
        var id = rows.First(Targets.Payment)!;
        return json.Write("Payment Attempted", $"{GetSource(rows)}-payment-{id}", at, actor, to =>
        {
            to.WriteString("payment_id", id);
            writeOwn(to);
            EventJson.Write(to, "gift_card_amount", rows.Number("giftCardAmount", errors));
            foreach (var (field, name) in _texts)
            {
                EventJson.Write(to, name, rows.First(field));
            }

            WriteFields(to, rows);
        }) with
        {
            Rows = [.. rows.Select(row => new SourceRow(row.Table.Number, row.Line))],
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

    private static string GetSource(IReadOnlyList<Record> rows) =>
        rows[0].Table.Mapping.Source ?? rows[0].Table.Mapping.Name;
}
