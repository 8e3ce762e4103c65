using System.Text.Json;
using Ecom.Import.Events;
using Ecom.Import.Mappings;

namespace Ecom.Import.Orders;

/// <summary>Passes on what an export states beyond prices and totals: discounts, tax and the kinds of lines.</summary>
internal static class StatedFacts
{
    public const string Kind = "kind";
    public const string GiftCard = "gift_card";

    public static IReadOnlyList<string> Fields { get; } =
    [
        Kind, "taxable", "requiresShipping", "taxesIncluded", "taxRate", "shippingTax", "lineSubtotal", "tip", "fee",
        "feeTax", "giftCardDeducted", "listsAllRefunds", "paidBack",
    ];

    /// <summary>Returns whether a row is a tip, a fee or shipping.</summary>
    public static bool IsCharge(Record row) => row[Kind] is "tip" or "fee" or "shipping";

    public static bool AreIn(ShopOrder order, IReadOnlyList<Record> rows) =>
        order.Entries.Count > 0 || Fields.Any(field => rows[0].Table.Has(field))
        || order.Sold.Any(line => (GetDiscount(line) ?? GetTax(line.Row)) is not null);

    /// <summary>Writes into the open properties of an order.</summary>
    public static void WriteOrder(Utf8JsonWriter to, ShopOrder order, IReadOnlyList<Record> rows, TimeSpan shift)
    {
        if (order.Entries.Count > 0)
        {
            ShopEntry.Write(to, order.Entries, shift);
            EventJson.Write(to, "paid_back", Read(rows, "paidBack"));
        }

        if (rows.With("taxesIncluded")?.Flag("taxesIncluded") is { } isIncluded)
        {
            to.WriteBoolean("taxes_included", isIncluded);
        }

        EventJson.Write(to, "shipping_tax", Read(rows, "shippingTax"));
        EventJson.Write(to, "gift_card_deducted", ReadDeductedGiftCards(rows));
        if (rows[0].Flag("listsAllRefunds") is true && order.RefundSource is null)
        {
            to.WriteString("reported_by", order.Source);
            to.WritePropertyName("refund_ids");
            JsonSerializer.Serialize(to, order.Refunds.Select(refund => $"{order.Source}-{refund.Id}"));
        }
    }

    /// <summary>Writes into the open object of a sold line.</summary>
    public static void WriteLine(Utf8JsonWriter to, ShopOrder order, ShopLine line, TimeSpan shift)
    {
        var (row, discount, tax) = (line.Row, GetDiscount(line), GetTax(line.Row));

        // Without a stated total, an exact line would change the total that earlier imports sent.
        var isExact = line.Quantity % 1 != 0 || (order.Total is not null && (discount ?? tax) is not null);
        EventJson.Write(to, "line_total", isExact && line.Price % 0.01m != 0 ? decimal.Round(line.Amount, 4) : null);
        EventJson.Write(to, "line_discount", discount);
        EventJson.Write(to, "line_tax", tax ?? (order.Tax > 0 && row.Flag("taxable") is false ? 0 : null));
        EventJson.Write(to, "tax_rate", OptionalFields.ReadNumber(row, "taxRate"));
        WriteKind(to, row);
        if ((row.Time("addedTime") ?? row.Time("exchangeTime")) is { } at)
        {
            to.WriteString("added_at", (at + shift).UtcDateTime);
            to.WriteBoolean("estimated", row["addedTime"] is null);
        }
    }

    // An export may tell a gift card only by its name, which a holder for gift cards has too.
    public static bool IsGiftCard(Record line) =>
        line[Kind] == GiftCard && line.Flag("taxable") != true && line.Flag("requiresShipping") != true;

    public static void WriteKind(Utf8JsonWriter to, Record line)
    {
        if (IsGiftCard(line))
        {
            to.WriteString(Kind, GiftCard);
        }
    }

    /// <summary>Writes the tips, fees and shipping lines into the open array of products.</summary>
    public static void WriteCharges(Utf8JsonWriter to, IReadOnlyList<Record> rows)
    {
        foreach (var (kind, amount, tax) in ListCharges(rows))
        {
            to.WriteStartObject();
            to.WriteString(Kind, kind);
            EventJson.Write(to, "price", amount);
            EventJson.Write(to, "line_tax", tax);
            to.WriteEndObject();
        }
    }

    public static IEnumerable<(string Kind, decimal? Amount, decimal? Tax)> ListCharges(IReadOnlyList<Record> rows) =>
        rows.Where(IsCharge).Select(row => (row[Kind]!, Amount: GetAmount(row), GetTax(row)))
            .Concat(
                [("tip", Amount: Read(rows, "tip"), null), ("fee", Amount: Read(rows, "fee"), Read(rows, "feeTax"))])
            .Where(charge => charge.Amount > 0);

    public static decimal? GetAmount(Record row) => row.Number(Targets.LinePrice)
        ?? (row.Number(Targets.Price) * (row.Number(Targets.Quantity) ?? 1));

    public static decimal? ReadDeductedGiftCards(IReadOnlyList<Record> rows) => Read(rows, "giftCardDeducted");

    // A line below its list price states a discount of 0, which tells the two reductions apart.
    public static decimal? GetDiscount(ShopLine line)
    {
        var discount = Read([line.Row], "lineSubtotal") - line.Amount
            ?? Math.Max(line.IncludedDiscount, line.ColumnDiscount);
        return discount > 0 ? decimal.Round(discount, 4) : line.ListPrice > line.Price ? 0 : null;
    }

    private static decimal? GetTax(Record row) =>
        row.Number("lineTax") ?? OptionalFields.ReadNumber(row, "includedLineTax");

    private static decimal? Read(IReadOnlyList<Record> rows, string field) =>
        rows.With(field) is { } row ? OptionalFields.ReadNumber(row, field) : null;
}
