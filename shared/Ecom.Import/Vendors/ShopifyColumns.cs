using System.Text.Json;
using Ecom.Import.Orders;

namespace Ecom.Import.Vendors;

/// <summary>Computes columns of the orders and products of Shopify's webhooks and REST API.</summary>
public static class ShopifyColumns
{
    internal static void AddOrder(JsonElement order, ComputedColumns columns)
    {
        var lines = order.Items("line_items");
        var entries = ShopifyAgreements.ReadEntries(order);
        var guessed = entries is [] ? new ShopifyRefunds(order) : null;
        var refunds = guessed?.All ?? [];
        columns.RowCount = lines.Length;
        foreach (var (row, line) in lines.Index())
        {
            columns.Set("name", GetName(line), row);
            columns.Set("type", IsTip(line) ? "tip" : null, row);
            columns.Set("kind", IsTip(line) ? "tip" : line.IsTrue("gift_card") ? "gift_card" : null, row);
            columns.Set("lineDiscount", GetDiscount(line), row);
            columns.Set("lineTax", SumTax(line), row);
            columns.Set("taxRate", GetRate(line), row);
            columns.Set("exchanged", guessed?.FindExchangeTime(line), row);
        }

        // The discounts of the order include those on its lines and on shipping.
        var shipping = order.Items("shipping_lines");
        var allocated = lines.Concat(shipping).Sum(GetDiscount);
        columns.Set("discount", order.Number("total_discounts") is { } all ? Math.Max(0, all - allocated) : null);
        if (shipping.Length > 0)
        {
            columns.Set("shipping", shipping.Sum(line => line.Number("price") - GetDiscount(line)));
            columns.Set("shippingTax", shipping.All(line => SumTax(line) is not null) ? shipping.Sum(SumTax) : null);
        }

        string[] fees = ["original_total_duties", "original_total_additional_fees"];
        columns.Set("fee", fees.Sum(name => GetMoney(order, name)));

        // A cancellation that paid nothing back lists the restocked goods as a refund.
        var isVoid = order.Time("cancelled_at") is not null
            && refunds.TrueForAll(one => one.IsFailed || one.PaidBack == 0);
        columns.Set("refunds", isVoid ? null : ShopRefund.ToJson(refunds));
        columns.Set("entries", ShopEntry.ToJson(entries), row: 0);
        columns.Set("paidBack", GetMoney(order, "total_refunded"));
        columns.Set("browser", order.Items("note_attributes")
            .FirstOrDefault(note => note.Text("name") == "__ecom_anonymous_id").Text("value"));
    }

    internal static void AddProduct(JsonElement product, ComputedColumns columns)
    {
        foreach (var (index, option) in product.Items("options").Index())
        {
            columns.Set($"option{index + 1}Name", option.Text("name"));
        }

        // published_at is null for a product that is sold only through other channels than the online store.
        columns.Set("hidden", product.Text("status") == "unlisted" || product.Text("seo_hidden.value") is "1" or "true"
            || product.At("published_at").ValueKind == JsonValueKind.Null);

        var variants = product.Items("variants");
        var images = product.Items("images").ToLookup(image => image.Text("id"), image => image.Text("src"));
        columns.RowCount = variants.Length;
        foreach (var (row, variant) in variants.Index())
        {
            columns.Set("image", variant.Text("image.src") ?? images[variant.Text("image_id")].FirstOrDefault()
                ?? product.Text("image.src") ?? images.FirstOrDefault()?.First(), row);

            // The quantity of an untracked variant means nothing, and is usually 0.
            var isUntracked = variant.At("inventory_management").ValueKind == JsonValueKind.Null;
            columns.Set("stock", isUntracked ? null : variant.Number("inventory_quantity"), row);
            columns.Set("available", isUntracked ? "yes" : null, row);
        }
    }

    /// <summary>Returns the name of an order line, such as "Linen Shirt - M".</summary>
    public static string? GetName(JsonElement line) => line.Text("name")
        ?? (line.Text("variant_title") is { } variant and not "Default Title"
            ? $"{line.Text("title")} - {variant}" : line.Text("title"));

    public static bool IsTip(JsonElement line) => line.At("tip").ValueKind == JsonValueKind.Object
        || line.Text("tip_payment_gateway") is not null || (line.Text("sku") is null && GetName(line) == "Tip");

    /// <summary>Reads an amount in the shop's currency.</summary>
    public static decimal? GetMoney(JsonElement item, string name) =>
        item.Number($"{name}_set.shop_money.amount") ?? item.Number(name);

    // The allocations include total_discount, which leaves out the line's share of a discount code.
    public static decimal GetDiscount(JsonElement line) => line.Items("discount_allocations") is { Length: > 0 } parts
        ? parts.Sum(part => GetMoney(part, "amount") ?? 0)
        : line.Number("total_discount") ?? line.Number("price") - line.Number("discounted_price") ?? 0;

    public static decimal? SumTax(JsonElement line) => line.At("tax_lines").ValueKind == JsonValueKind.Array
        ? line.Items("tax_lines").Sum(tax => GetMoney(tax, "price"))
        : null;

    // An exempt line can list a rate that was not charged.
    private static decimal? GetRate(JsonElement line)
    {
        var isFree = GetDiscount(line) >= line.Number("price") * line.Number("quantity");
        var rate = line.Items("tax_lines").Sum(tax => tax.Number("rate"));
        return rate > 0 && (isFree || SumTax(line) > 0) ? rate : null;
    }
}
