using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Orders;

/// <summary>Computes the discounts of an order from amounts or percentages.</summary>
public static class Discounts
{
    private const decimal FullPercent = 100;

    /// <summary>
    /// Returns the line total if it is below quantity × price, which means that it is already discounted.
    /// </summary>
    public static decimal? LowerTotal(Record row, decimal amount) =>
        row.Number(Targets.LinePrice) is { } total && Math.Abs(total) < amount ? Math.Abs(total) : null;

    /// <summary>Returns the discount of a line in percent; 0 if it has none.</summary>
    public static decimal GetPercent(Record row, RowErrors? errors) =>
        ParsePercent(row, "lineDiscount") ?? ParsePercent(row, Targets.Discount)
            ?? ParsePercent(row, Targets.DiscountPercent) ?? Math.Abs(row.Number(Targets.DiscountPercent, errors) ?? 0);

    /// <summary>Returns the amount of a line after its own discounts.</summary>
    /// <param name="row">The line.</param>
    /// <param name="amount">The amount before discounts.</param>
    /// <param name="errors">Collects parse errors.</param>
    public static decimal ApplyToLine(Record row, decimal amount, RowErrors? errors = null)
    {
        var share = GetPercent(row, errors);
        var discount = ParsePercent(row, "lineDiscount") is null
            ? Math.Abs(row.Number("lineDiscount", errors) ?? 0)
            : 0;
        return Math.Max(0, (amount * (1 - (Math.Min(share, FullPercent) / FullPercent))) - discount);
    }

    /// <summary>Returns the order-level discount; null if the file does not provide it.</summary>
    /// <param name="rows">Rows of the order.</param>
    /// <param name="lines">The order lines, after their own discounts.</param>
    /// <param name="paid">The amount paid without shipping; null if unknown.</param>
    /// <param name="errors">Collects parse errors.</param>
    public static decimal? GetOrderDiscount(
        IReadOnlyList<Record> rows, IReadOnlyList<ShopLine> lines, decimal? paid, RowErrors errors)
    {
        var goods = lines.Sum(line => line.Amount);
        if (rows.With(Targets.DiscountPercent) is { } head && !head.Table.Has(Targets.Product) && lines.Count > 0)
        {
            // The percentage is in a table of orders, and the lines are in another.
            return goods * Math.Min(GetPercent(head, errors), FullPercent) / FullPercent;
        }

        var discountRows = rows.Where(row => row[Targets.Discount] is not null
            && ParsePercent(row, Targets.Discount) is null).ToArray();
        if (discountRows.Length == 0)
        {
            // If a coupon has no amount column, derive the discount from the total.
            return rows.First("coupon") is not null && paid > 0 && paid < goods ? goods - paid : null;
        }

        if (lines.Count > 0 && paid == goods)
        {
            // The line amounts are already discounted.
            return 0;
        }

        var discount = Math.Abs(discountRows.Amount(Targets.Discount, errors) ?? 0);
        return Math.Max(0, discount - lines.Sum(line => line.IncludedDiscount));
    }

    private static decimal? ParsePercent(Record row, string target) =>
        row[target] is [.. var text, '%'] && NumberText.Read(text, row.Table.DecimalSeparator) is { } share
            ? Math.Abs(share) : null;
}
