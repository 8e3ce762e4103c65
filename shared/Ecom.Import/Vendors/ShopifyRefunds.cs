using System.Text.Json;
using Ecom.Import.Orders;
using static Ecom.Import.Vendors.ShopifyColumns;

namespace Ecom.Import.Vendors;

/// <summary>Reads the refunds of a Shopify order, each on its own day.</summary>
/// <remarks>
/// A return or the removal of an item leaves the order's lines and totals as they were, and adds a refund. If that has
/// no money, either a refund without items pays it back later, or new lines take its value in an exchange.
/// </remarks>
public sealed class ShopifyRefunds
{
    private readonly JsonElement _order;
    private readonly ILookup<string?, JsonElement> _lines;
    private readonly Dictionary<string, DateTimeOffset?> _exchanged = [];

    /// <param name="order">The order, or an object that has only its refunds.</param>
    public ShopifyRefunds(JsonElement order)
    {
        _order = order;
        _lines = order.Items("line_items").ToLookup(line => line.Text("id"));
        JsonElement[] refunds = [.. order.Items("refunds").OrderBy(GetTime)];
        All = [.. refunds.Select(Read)];

        // New lines are appended, so the last exchange has the last lines.
        foreach (var (index, refund) in refunds.Index().Reverse())
        {
            Settle(index, refund);
        }
    }

    /// <summary>The refunds and returns, in the shop's currency.</summary>
    public List<ShopRefund> All { get; }

    private bool IncludesTax => _order.IsTrue("taxes_included");

    /// <summary>Returns the time of the exchange that seems to have added a line, or null.</summary>
    public DateTimeOffset? FindExchangeTime(JsonElement line) => _exchanged.GetValueOrDefault(line.Text("id") ?? "");

    private static DateTimeOffset? GetTime(JsonElement refund) =>
        refund.Time("processed_at") ?? refund.Time("created_at");

    private static string? GetLineId(JsonElement item) => item.Text("line_item_id") ?? item.Text("line_item.id");

    private ShopRefund Read(JsonElement json)
    {
        // An adjustment states shipping without tax, and its tax beside it.
        var adjustments = Array.FindAll(json.Items("order_adjustments"), one => one.Text("kind") == "shipping_refund");
        var tax = adjustments is [] ? null : -adjustments.Sum(one => GetMoney(one, "tax_amount"));
        var shipping = adjustments is []
            ? json.Items("refund_shipping_lines").Sum(one => GetMoney(one, "subtotal_amount"))
            : -adjustments.Sum(one => GetMoney(one, "amount")) + (IncludesTax ? tax : 0);
        var duties = GetMoney(json, "total_duties") is > 0 and var amount
            ? new RefundedLine("duties", 1, amount) { Kind = "fee", Tax = 0 }
            : null;
        var refund = new ShopRefund(json.Text("id"), GetTime(json), 0)
        {
            Lines = [.. json.Items("refund_line_items").Select(ReadLine).Append(duties).OfType<RefundedLine>()],
            Shipping = shipping > 0 ? shipping : null,
            ShippingTax = tax,
            UpdatedAt = _order.Time("updated_at"),
        };

        // Shopify Payments leaves a refund pending for days.
        var attempts = Array.FindAll(json.Items("transactions"), one => one.Text("kind") is null or "refund");
        var paid = json.At("transactions").ValueKind != JsonValueKind.Array
            ? GetValue(refund)
            : attempts.Where(one => one.Text("status") is null or "success" or "pending").Sum(ToShopCurrency);
        return paid <= 0 && refund.Lines.Count == 0
            ? refund with { Amount = attempts.Sum(ToShopCurrency), IsFailed = true }
            : AddTax(refund with { Amount = Math.Max(0, paid) }, json);
    }

    private ShopRefund AddTax(ShopRefund refund, JsonElement json)
    {
        // A refunded shipping line states no tax, which is then the money beyond the named parts.
        var surplus = refund.Amount - GetValue(refund);
        if (refund is { Shipping: { } shipping, ShippingTax: null })
        {
            return surplus > 0 && surplus <= _order.Items("shipping_lines").Sum(SumTax)
                ? refund with { Shipping = shipping + (IncludesTax ? surplus : 0), ShippingTax = surplus }
                : refund;
        }

        // Money that was kept or added is a discrepancy, which states its own tax.
        var others = Array.FindAll(json.Items("order_adjustments"), one => one.Text("kind") == "refund_discrepancy");
        var tax = refund.Lines.Aggregate((decimal?)(refund.ShippingTax ?? 0), (sum, line) => sum + line.Tax)
            - others.Sum(one => GetMoney(one, "tax_amount"));
        return others is [] || refund.Amount == 0 || tax < 0 ? refund : refund with { Tax = tax };
    }

    // Values a return that paid back less than its goods. Some money without an exchange means that a fee was kept.
    private void Settle(int index, JsonElement json)
    {
        var refund = All[index];
        var unpaid = GetValue(refund) - refund.Amount;
        if (refund.Lines.Count == 0 || unpaid <= 0)
        {
            return;
        }

        var payments = Enumerable.Range(index, refund.Amount > 0 ? 0 : All.Count - index)
            .Where(at => All[at] is { Lines: [], Shipping: null, IsFailed: false }).ToArray();
        var later = Math.Min(unpaid, payments.Sum(at => All[at].Amount));
        var added = FindExchange(json, unpaid - later, mayCostMore: refund.Amount + later == 0);
        if (added is [] && refund.Amount > 0)
        {
            return;
        }

        if (added is [] && later < unpaid && FindExchange(json, unpaid, mayCostMore: true) is [_, ..] whole)
        {
            (added, later) = (whole, 0);
        }

        added.ForEach(id => _exchanged[id] = refund.Time);
        All[index] = refund with { Amount = refund.Amount + unpaid, PaidBack = refund.Amount + later };
        foreach (var at in payments)
        {
            var used = Math.Min(later, All[at].Amount);
            All[at] = used == All[at].Amount
                ? All[at] with { IsFailed = true }
                : All[at] with { Amount = All[at].Amount - used };
            later -= used;
        }
    }

    // Shopify's REST objects do not say when a line was added. The last lines are an exchange if they had not been
    // shipped before the return, and use up its credit.
    private List<string> FindExchange(JsonElement refund, decimal credit, bool mayCostMore)
    {
        var items = refund.Items("refund_line_items");
        var earlier = _order.Items("fulfillments").Where(one => one.Time("created_at") < GetTime(refund))
            .SelectMany(one => one.Items("line_items"), (_, line) => line.Text("id"))
            .Concat(items.Select(GetLineId)).ToHashSet();
        var cameBack = items.All(item => item.Text("restock_type") is not (null or "cancel"));
        var candidates = Enumerable.Reverse(_order.Items("line_items"))
            .SkipWhile(line => FindExchangeTime(line) is not null)
            .TakeWhile(line => line.Text("id") is { } id && !earlier.Contains(id) && !IsTip(line));
        var (ids, worth) = (new List<string>(), 0m);
        foreach (var line in credit > 0 && !(_order.Number("total_outstanding") < 0) ? candidates : [])
        {
            ids.Add(line.Text("id")!);
            worth += WithTax((line.Number("price") * line.Number("quantity")) - GetDiscount(line), SumTax(line));
            if (worth == credit || (worth > credit && mayCostMore && cameBack && ids.Count <= items.Length))
            {
                return ids;
            }
        }

        return [];
    }

    private decimal GetValue(ShopRefund refund) => WithTax(refund.Shipping, refund.ShippingTax)
        + refund.Lines.Sum(line => WithTax(decimal.Round(line.Price * line.Quantity, 4), line.Tax));

    private decimal WithTax(decimal? amount, decimal? tax) => (amount ?? 0) + (IncludesTax ? 0 : tax ?? 0);

    // A transaction is in the currency that the buyer paid in. It is converted at the rate of the order.
    private decimal ToShopCurrency(JsonElement transaction)
    {
        var amount = transaction.Number("amount") ?? 0;
        return transaction.Text("currency") != _order.Text("currency")
            && _order.Number("total_price_set.presentment_money.amount") is > 0 and var paid
            && _order.Number("total_price_set.shop_money.amount") is { } total
                ? decimal.Round(Math.Clamp(amount / paid, 0, 1) * total, Math.Max(2, (int)total.Scale)) : amount;
    }

    private RefundedLine? ReadLine(JsonElement item)
    {
        var line = _lines[GetLineId(item)].FirstOrDefault(item.At("line_item"));
        if ((line.Text("sku") ?? GetName(line)) is not { } id || item.Number("quantity") is not (> 0 and var units))
        {
            return null;
        }

        var price = GetMoney(item, "subtotal") / units ?? line.Number("price") ?? 0;
        return new RefundedLine(ShopLine.ToProductId(id), units, price)
        {
            Tax = GetMoney(item, "total_tax"),
            VariantId = line.Text("variant_id"),
            Kind = IsTip(line) ? "tip" : null,
            Restocked = item.Text("restock_type") is { } type ? type != "no_restock" : null,
        };
    }
}
