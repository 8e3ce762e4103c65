using Ecom.Import.Mappings;

namespace Ecom.Import.Orders;

/// <summary>Detects whether the prices of an order without totals are already discounted.</summary>
public static class ReducedPrices
{
    private const decimal FullPercent = 100;
    private const decimal Cent = 0.01m;

    /// <summary>
    /// Restores the lines' original prices if the discount equals their difference from the list prices.
    /// </summary>
    /// <param name="rows">Rows of the order.</param>
    /// <param name="lines">The order lines, after their own discounts.</param>
    public static ShopLine[] Resolve(IReadOnlyList<Record> rows, ShopLine[] lines) =>
        lines.Any(line => GetGap(line) > 0) && !HasTotals(rows, lines) && ExplainsGaps(rows, lines)
            ? Array.ConvertAll(
                lines, line => line with { Amount = GetOriginal(line), IncludedDiscount = 0, ColumnDiscount = 0, IsReduced = true })
            : lines;

    /// <summary>Returns whether a discount was applied without evidence that the prices are undiscounted.</summary>
    /// <remarks>This applies only to generic mappings, because other mappings define their columns.</remarks>
    public static bool IsAssumed(IReadOnlyList<Record> rows, ShopOrder order) =>
        rows[0].Table.Mapping.IsCommon && !HasTotals(rows, order.Sold)
        && order.Sold.Any(line => !line.IsReduced && line.ListPrice * line.Quantity != GetOriginal(line)
            && (line.ColumnDiscount > 0 || (order.Discount > 0 && GetDiscount(line) > 0)));

    private static bool HasTotals(IReadOnlyList<Record> rows, IReadOnlyList<ShopLine> lines) =>
        (rows.First("total") ?? rows.First("subtotal")) is not null
        || lines.Any(line => line.IncludedDiscount > line.ColumnDiscount);

    private static bool ExplainsGaps(IReadOnlyList<Record> rows, ShopLine[] lines)
    {
        var discounted = lines.Where(line => GetDiscount(line) > 0 || GetPercent(line) > 0).ToArray();
        return (discounted.Length > 0 && discounted.All(ExplainsGap))
            || (rows.Amount(Targets.Discount, new RowErrors()) is { } ofOrder && IsNear(
                Math.Abs(ofOrder), lines.Sum(GetGap), lines.Sum(line => Math.Abs(line.Quantity))));
    }

    // A line discount may be a total, a per-unit amount or a percentage of the list price.
    private static bool ExplainsGap(ShopLine line)
    {
        var (gap, pieces) = (GetGap(line), Math.Abs(line.Quantity));
        decimal[] readings = [GetDiscount(line), GetDiscount(line) * pieces, (GetOriginal(line) + gap) * GetPercent(line) / FullPercent];
        return gap > 0 && readings.Any(discount => discount > 0 && IsNear(discount, gap, pieces));
    }

    // Allow for rounding of each unit price.
    private static bool IsNear(decimal one, decimal other, decimal pieces) =>
        Math.Abs(one - other) <= Cent * pieces / 2;

    private static decimal GetOriginal(ShopLine line) => line.Amount + line.ColumnDiscount;

    private static decimal GetGap(ShopLine line) =>
        Math.Max(0, (line.ListPrice * Math.Abs(line.Quantity)) - GetOriginal(line) ?? 0);

    private static decimal GetDiscount(ShopLine line) => Math.Abs(
        line.Row.Number("lineDiscount", new RowErrors()) ?? line.Row.Number(Targets.Discount, new RowErrors()) ?? 0);

    private static decimal GetPercent(ShopLine line) => Discounts.GetPercent(line.Row, new RowErrors());
}
