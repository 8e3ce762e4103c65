using Ecom.Import.Customers;
using Ecom.Import.Mappings;
using Ecom.Import.Products;

namespace Ecom.Import.Orders;

/// <summary>
/// Builds an order from its rows in any layout: one row per line, header and line rows, or header rows only.
/// </summary>
/// <param name="people">Identifies the customer.</param>
/// <param name="catalogue">The catalogue, which has the ids of variants and any missing prices.</param>
public sealed class OrderReader(People people, Catalogue catalogue)
{
    private readonly OrderLineReader _lines = new(catalogue);

    /// <summary>Returns whether a row is an order line.</summary>
    public static bool IsLine(Record row) =>
        row.Table.Has(Targets.Product) && (row[Targets.Product] is not null
            || (row[Targets.Event] != OrderState.Refund
                && (row[Targets.Quantity] ?? row[Targets.Price] ?? row[Targets.LinePrice]) is not null));

    /// <summary>Reads an order from its rows. Errors are added to <paramref name="errors"/>.</summary>
    public ShopOrder Read(IReadOnlyList<Record> rows, OrderState state, RowErrors errors)
    {
        var order = ReadOrder(rows, state, errors);
        if (order is { HasPrices: true, Total: null, Subtotal: null }
            && order.Discount > order.Sold.Sum(line => line.Amount) + (order.Shipping ?? 0) && order.IsSold)
        {
            errors.Add(rows[0], "the discount is more than the order's goods; are rows of the order missing?",
                Targets.Discount);
        }

        var goods = order.Goods + (order.Discount ?? 0);
        var lacksPrices = !order.HasPrices && order.Sold.Count > 0 && order.Sold.All(line => line.Amount == 0);
        return lacksPrices && goods != 0 ? order with { Sold = Share(goods, order.Sold) } : order;
    }

    /// <summary>Creates the empty order of returns whose sale is not in the import.</summary>
    public ShopOrder ReadAbsent(IReadOnlyList<Record> returns, RowErrors errors) => new()
    {
        Id = returns[0].Key,
        Source = returns[0].Table.Source,
        PlacedAt = Earliest(returns, errors),
        Actor = people.GetActor(returns, $"order-{returns[0].Key}"),
        Currency = returns.Currency(),
        Sold = [], Returned = [], HasLines = true, HasPrices = false,
    };

    private ShopOrder ReadOrder(IReadOnlyList<Record> rows, OrderState state, RowErrors errors)
    {
        var first = rows[0];
        var hasLines = rows.Any(IsLine)
            || rows.Any(row => row.Table.Has(Targets.Event) || row.Table.Has(Targets.Entries));
        var lines = hasLines ? _lines.Read(rows, state, errors) : CreditNote(rows, errors);
        var refunds = rows.Where(row => row[Targets.Event] == OrderState.Refund).ToArray();
        var paid = rows.Number("total", errors) - (rows.Amount("shipping", errors) ?? 0);
        var sold = Array.FindAll(lines, line => line.Quantity > 0 && !refunds.Contains(line.Row));
        var (returned, refunded) = ReadReturns(rows, lines, sold, refunds, state, errors);
        var charges = first.Table.Has("lineRefund") && refunds is not []
            ? Math.Max(0, -refunds.Sum(row => row.Number("lineRefund", errors) ?? 0)) : (decimal?)null;
        var beforeTax = paid - rows.Amount("tax", errors);
        var discount = Discounts.GetOrderDiscount(
            rows, sold, beforeTax == sold.Sum(line => line.Amount) ? beforeTax : paid, errors);
        var listedRefunds =
            Array.ConvertAll(ShopRefund.Read(rows, errors), refund => refund.WithProducts(catalogue.IdsByVariant));
        var entries = ShopEntry.Read(rows, catalogue.IdsByVariant, errors);
        var refundsAll = refunds.Length > 0 && returned.Length == 0 && charges is null
            && (refunded is null || sold.Length == 0);

        // A line with a negative price is a voucher.
        var vouchers = -sold.Sum(line => Math.Min(0, line.Amount));
        return new ShopOrder
        {
            Id = first.Key,
            Source = first.Table.Source,
            PlacedAt = Earliest(refunds.Length > 0 ? [.. rows.Except(refunds).DefaultIfEmpty(first)] : rows, errors),
            Actor = people.GetActor(rows, $"order-{first.Key}"),
            Sold = [.. sold.Where(line => line.Amount >= 0)],
            Returned = returned,
            ReturnedAt = returned.Length > 0 ? Earliest([.. returned.Select(line => line.Row)], errors) : null,
            HasLines = (hasLines && (sold is not [] || entries is [])) || returned.Length > 0,
            HasPrices = hasLines && rows.Any(row => row.Table.Has(Targets.Price) || row.Table.Has(Targets.LinePrice)),
            RefersToOrder = refunds.Length > 0,
            Refunded = listedRefunds.Length > 0 ? listedRefunds.Sum(one => one.IsFailed ? 0 : one.Amount)
                : refunded ?? charges,
            Refunds = listedRefunds,
            Entries = entries,
            RefundedCharges = charges,
            IsRefunded = state.Status == OrderState.Refund || refundsAll,
            RefundedAt = rows.Time("refundTime", errors),
            Currency = rows.Currency(),
            Country = rows.First(Targets.Country),
            Coupon = rows.First("coupon"),
            Total = ReadWhole(rows, "total", errors),
            Subtotal = ReadWhole(rows, "subtotal", errors),
            Discount = vouchers > 0 ? (discount ?? 0) + vouchers : discount,
            Shipping = rows.Amount("shipping", errors)
                ?? (SumLines("lineShipping") - Math.Abs(SumLines("lineShippingDiscount") ?? 0)),
            Tax = rows.Amount("tax", errors) ?? (SumLines("lineTax") + (SumLines("lineShippingTax") ?? 0)),
            TaxesIncluded = rows.With("taxesIncluded")?.Flag("taxesIncluded") == true,
        };

        decimal? SumLines(string target) =>
            rows.With(target) is null ? null : rows.Sum(row => state.IsVoid(row) ? 0 : row.Number(target, errors) ?? 0);
    }

    // Without line prices, the units share the order's amount, which would otherwise not count as sales.
    private static ShopLine[] Share(decimal goods, IReadOnlyList<ShopLine> sold)
    {
        var hasWeights = sold.All(line => line.ListPrice > 0);
        var weight = sold.Sum(Weigh);
        var lines = sold.Select(line => line with
        {
            Amount = decimal.Round(Weigh(line) / weight * goods, 2), IsShare = sold.Count > 1,
        }).ToArray();
        lines[^1] = lines[^1] with { Amount = Math.Max(0, lines[^1].Amount + goods - lines.Sum(line => line.Amount)) };
        return lines;

        decimal Weigh(ShopLine line) => line.Quantity * (hasWeights ? line.ListPrice!.Value : 1);
    }

    // Returns the returned lines and the refunded amount.
    private static (ShopLine[] Returned, decimal? Refunded) ReadReturns(IReadOnlyList<Record> rows, ShopLine[] lines,
        ShopLine[] sold, Record[] refunds, OrderState state, RowErrors errors)
    {
        ShopLine[] returned =
        [
            .. lines.Where(line => line.Quantity < 0 || refunds.Contains(line.Row) || state.IsReturned(line.Row))
                .Select(line => line with { Quantity = Math.Abs(line.Quantity) }),
            .. sold.Where(line => !state.IsReturned(line.Row))
                .Select(line => ReadReturnedPart(line, errors)).OfType<ShopLine>(),
        ];
        // Some shops export refunds as negative amounts.
        var refunded = rows.Amount("refunded", errors) is { } amount ? Math.Abs(amount) : (decimal?)null;
        var returnedValue = returned.Sum(line => line.Amount);
        if (refunded > 0 && refunded < returnedValue)
        {
            // Goods may be refunded at less than their price.
            returned =
                [.. returned.Select(line => line with { Amount = line.Amount * refunded.Value / returnedValue })];
        }

        return (returned, refunded);
    }

    // Taking the first of different amounts would lose the others.
    private static decimal? ReadWhole(IReadOnlyList<Record> rows, string target, RowErrors errors)
    {
        var amount = rows.Number(target, errors);
        if (amount > 0 && rows[0].Table.Mapping.IsCommon && rows.FirstOrDefault(Differs) is { } other)
        {
            errors.Add(other, $"the {target} differs between the rows of the order", target);
        }

        return amount;

        bool Differs(Record row) =>
            row.Table == rows[0].Table && row.Number(target, errors) is > 0 and var own && own != amount;
    }

    // A credit note without lines provides only the amount.
    private static ShopLine[] CreditNote(IReadOnlyList<Record> rows, RowErrors errors) =>
        rows.Number("total", errors) is { } total && (total < 0 || rows.First(Targets.Type) == OrderState.Refund)
            ? [new() { Row = rows[0], Product = OrderEvents.UnnamedGoods, Quantity = -1, Amount = Math.Abs(total) }]
            : [];

    // A column may give the returned quantity of a line.
    private static ShopLine? ReadReturnedPart(ShopLine line, RowErrors errors) =>
        line.Row.Number(Targets.Returned, errors) is { } pieces && pieces != 0
            ? line with { Quantity = Math.Abs(pieces), Amount = line.Price * Math.Abs(pieces) } : null;

    private static DateTimeOffset Earliest(IReadOnlyList<Record> rows, RowErrors errors)
    {
        // The lines of an order usually share one time, so parse it only once.
        var earliest = rows
            .Where((row, at) => at == 0 || !ReferenceEquals(row.Raw(Targets.Time), rows[at - 1].Raw(Targets.Time)))
            .Min(row => row.Time(Targets.Time, errors));
        if (earliest is null && errors.Found.Count == 0)
        {
            errors.Add(rows[0], "the order has no time", Targets.Time);
        }

        return earliest ?? default;
    }
}
