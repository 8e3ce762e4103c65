using System.Text.Json;
using Ecom.Import.Orders;

namespace Ecom.Import.Vendors;

/// <summary>Reads the dated changes of a Shopify order from its sales agreements, as Shopify's reports do.</summary>
internal static class ShopifyAgreements
{
    // Webhooks and exports report the same refunds under other ids, so they must not add up with these.
    private const string Reporter = "sales-agreements";

    /// <summary>Returns when an edit or an exchange added a line, by the line's id.</summary>
    public static Dictionary<string, DateTimeOffset?> FindAddedLines(JsonElement order) => List(order)
        .SelectMany(one => one.Items("sales"), (agreement, sale) => (Id: sale.Text("line_item.id"), agreement))
        .DistinctBy(one => one.Id).Where(one => one.Id is not null && one.agreement.Text("reason") != "order")
        .ToDictionary(one => one.Id!, one => one.agreement.Time("happened_at"));

    /// <summary>Returns one refund for each agreement that takes back goods or money.</summary>
    public static List<ShopRefund> ReadRefunds(JsonElement order)
    {
        var refunds = new List<ShopRefund>();

        // A refund that fails is reversed by a later adjustment.
        var reversed = 0m;
        foreach (var agreement in List(order).Where(one => one.Text("reason") != "order").Reverse())
        {
            var refund = Read(order, agreement);
            var amount = refund.Amount - reversed;
            reversed = Math.Max(0, -amount);
            refunds.Insert(0, amount <= 0 && refund.Lines is []
                ? refund with { IsFailed = true }
                : refund with { Amount = Math.Max(0, amount), Tax = amount == refund.Amount ? refund.Tax : null });
        }

        // A return is paid back later, by a refund without sales of its own, or not at all in an exchange.
        var left = ShopifyColumns.GetMoney(order, "total_refunded") ?? 0;
        foreach (var (at, refund) in refunds.Index().OrderBy(one => one.Item.PaidBack == 0).ToArray())
        {
            var paid = refund.IsFailed ? 0 : Math.Min(left, refund.Amount);
            refunds[at] = refund with { PaidBack = paid < refund.Amount ? paid : null };
            left -= paid;
        }

        return refunds;
    }

    private static IEnumerable<JsonElement> List(JsonElement order) =>
        order.Items("agreements").OrderBy(one => (one.Text("reason") != "order", one.Time("happened_at")));

    // The order's own lines and totals include the goods and discounts that were added later.
    private static ShopRefund Read(JsonElement order, JsonElement agreement)
    {
        var sales = Array.FindAll(agreement.Items("sales"), sale => sale.Text("action_type") == "return"
            || sale.Text("line_type") is "adjustment" or "fee");
        var shipping = Array.FindAll(sales, sale => sale.Text("line_type") == "shipping");
        return new ShopRefund(agreement.Text("id"), agreement.Time("happened_at"), sales.Sum(GetTotal))
        {
            Lines = [.. sales.Select(sale => ReadLine(order, sale)).OfType<RefundedLine>()],
            Shipping = shipping is [] ? null : shipping.Sum(sale => GetPrice(order, sale)),
            ShippingTax = shipping is [] ? null : shipping.Sum(GetTax),
            Tax = Math.Max(0, sales.Sum(GetTax)),
            PaidBack = agreement.Text("reason") == "refund" ? null : 0,
            UpdatedAt = order.Time("updated_at"),
            ReportedBy = Reporter,
        };
    }

    private static RefundedLine? ReadLine(JsonElement order, JsonElement sale)
    {
        if (sale.Text("line_type") is "tip" or "duty" or "additional_fee" && GetTotal(sale) > 0)
        {
            var kind = sale.Text("line_type") == "tip" ? "tip" : "fee";
            return new RefundedLine(kind, 1, GetPrice(order, sale)) { Kind = kind, Tax = GetTax(sale) };
        }

        var (id, units) = (sale.Text("line_item.id"), Math.Abs(sale.Number("quantity") ?? 0));
        var line = Array.Find(order.Items("line_items"), one => one.Text("id") == id);
        var restock = order.Items("refunds").SelectMany(refund => refund.Items("refund_line_items"))
            .LastOrDefault(item => item.Text("line_item.id") == id).Text("restock_type");
        return units == 0 || (line.Text("sku") ?? ShopifyColumns.GetName(line)) is not { } product
            ? null
            : new RefundedLine(ShopLine.ToProductId(product), units, GetPrice(order, sale) / units)
            {
                Tax = GetTax(sale),
                VariantId = line.Text("variant_id"),
                Restocked = restock is null ? null : restock != "no_restock",
            };
    }

    // A sale's total always includes its tax, and is negative for a return.
    private static decimal GetTotal(JsonElement sale) => -sale.Number("total_amount.shop_money.amount") ?? 0;

    private static decimal GetTax(JsonElement sale) => -sale.Number("total_tax_amount.shop_money.amount") ?? 0;

    private static decimal GetPrice(JsonElement order, JsonElement sale) =>
        GetTotal(sale) - (order.IsTrue("taxes_included") ? 0 : GetTax(sale));
}
