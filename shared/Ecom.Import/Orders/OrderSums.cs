using Ecom.Import.Mappings;

namespace Ecom.Import.Orders;

/// <summary>The amounts of sales, in major units. The total is the sum of the others, less the discounts.</summary>
public sealed record OrderSums
{
    private const decimal Cent = 0.01m;

    /// <summary>The number of units sold.</summary>
    public decimal Units { get; init; }

    /// <summary>The value of the goods before discounts.</summary>
    public decimal Goods { get; init; }

    /// <summary>The discounts on the goods.</summary>
    public decimal Discounts { get; init; }

    /// <summary>The shipping charges after their discounts.</summary>
    public decimal Shipping { get; init; }

    /// <summary>The tips and fees that buyers paid.</summary>
    public decimal Fees { get; init; }

    /// <summary>The tax that was added to the prices.</summary>
    public decimal Tax { get; init; }

    /// <summary>The tax that the prices include. It is not added again.</summary>
    public decimal IncludedTax { get; init; }

    /// <summary>The part of the total that no column explains.</summary>
    public decimal Unexplained => Total - (Goods - Discounts + Shipping + Fees + Tax);

    /// <summary>The total that the files state, or else the sum of the parts.</summary>
    public decimal Total { get; init; }

    /// <summary>The number of orders whose lines could be compared with a stated total or subtotal.</summary>
    public int CheckedOrders { get; init; }

    /// <summary>The number of those orders that do not add up.</summary>
    public int DifferingOrders { get; init; }

    internal static OrderSums From(ShopOrder order, IReadOnlyList<Record> rows)
    {
        var (lines, discount) = (order.Sold.Sum(line => line.Amount), Math.Abs(order.Discount ?? 0));
        lines = order.HasPrices ? lines : order.Goods + discount;
        var onLines = order.Sold.Sum(line => StatedFacts.GetDiscount(line) ?? 0);
        var onGoods = Math.Clamp(lines - order.Goods, 0, discount);
        var shipping = order.Shipping ?? (order.Total is null ? null : OptionalFields.ReadShipping(rows)) ?? 0;
        var tax = order.Tax ?? OptionalFields.ReadTax(order, rows) ?? 0;
        var fees = StatedFacts.ListCharges(rows).Sum(charge => charge.Amount)
            + rows.Where(IsOtherCharge).Sum(StatedFacts.GetAmount) ?? 0;
        var sums = new OrderSums
        {
            Units = order.HasLines ? order.Sold.Sum(line => line.Quantity) : 1,
            Goods = lines + onLines,
            Discounts = onGoods + onLines,
            Shipping = shipping,
            Tax = order.AddedTax,
            Total = order.Paid + (StatedFacts.ReadDeductedGiftCards(rows) ?? 0),
        };

        // Exports differ in whether prices include tax, and in whether the discount includes that on shipping.
        var readings =
            from added in rows.With("taxesIncluded") is null ? [0, tax] : (decimal[])[order.AddedTax]
            from waived in (decimal[])[0, Math.Min(shipping, discount - onGoods)]
            from charged in (decimal[])[0, fees]
            select sums with { Tax = added, IncludedTax = tax - added, Shipping = shipping - waived, Fees = charged };
        sums = sums.Unexplained == 0
            ? sums with { IncludedTax = tax - sums.Tax }
            : readings.MinBy(reading => Math.Abs(reading.Unexplained))!;
        return sums.Check(order);
    }

    internal OrderSums Add(OrderSums other) => new()
    {
        Units = Units + other.Units,
        Goods = Goods + decimal.Round(other.Goods, 4),
        Discounts = Discounts + decimal.Round(other.Discounts, 4),
        Shipping = Shipping + other.Shipping,
        Fees = Fees + other.Fees,
        Tax = Tax + other.Tax,
        IncludedTax = IncludedTax + other.IncludedTax,
        Total = Total + decimal.Round(other.Total, 4),
        CheckedOrders = CheckedOrders + other.CheckedOrders,
        DifferingOrders = DifferingOrders + other.DifferingOrders,
    };

    private static bool IsOtherCharge(Record row) => !StatedFacts.IsCharge(row)
        && (row[Targets.Type] == OrderState.None || (row[Targets.Product] is { } code && row.Table.IsFee(code)));

    private OrderSums Check(ShopOrder order)
    {
        var rounding = Math.Max(Cent * (2 + (Units / 2)), Total / 2000);
        var beyondLines = order.Goods - (Goods - Discounts);
        var hasSameGoods = Math.Abs(beyondLines) <= rounding || Math.Abs(beyondLines - Fees) <= rounding;
        var differs = Math.Abs(Unexplained) > rounding || !hasSameGoods;
        var isChecked = order.HasPrices && (order.Subtotal ?? order.Total) is not null;
        return this with { CheckedOrders = isChecked || differs ? 1 : 0, DifferingOrders = differs ? 1 : 0 };
    }
}

/// <summary>An order that does not add up to its stated amounts.</summary>
/// <param name="Order">The order number.</param>
/// <param name="Line">Its first line in the file.</param>
/// <param name="Sum">The sum of its goods after discounts, shipping, tax and fees.</param>
/// <param name="Total">The total that the file states.</param>
public sealed record OrderDifference(string Order, int Line, decimal Sum, decimal Total);
