using Ecom.Import.Mappings;

namespace Ecom.Import.Orders;

/// <summary>Detects whether the prices of an order without totals are already discounted.</summary>
public static class ReducedPrices
{
    private const decimal Whole = 100;
    private const decimal Cent = 0.01m;

    /// <summary>
    /// Restores the lines' original prices if the discount equals their difference from the list prices.
    /// </summary>
    /// <param name="rows">Rows of the order.</param>
    /// <param name="lines">The order lines, after their own discounts.</param>
    public static ShopLine[] Settle(IReadOnlyList<Record> rows, ShopLine[] lines) =>
        lines.Any(line => GapOf(line) > 0) && !HasTotals(rows, lines) && ExplainsGaps(rows, lines)
            ? Array.ConvertAll(
                lines, line => line with { Amount = StatedOf(line), TakenOff = 0, ByColumns = 0, IsReduced = true })
            : lines;

    /// <summary>Returns whether a discount was applied without evidence that the prices are undiscounted.</summary>
    /// <remarks>This applies only to generic mappings, because other mappings define their columns.</remarks>
    public static bool IsAssumed(IReadOnlyList<Record> rows, ShopOrder order) =>
        rows[0].Table.Mapping.IsCommon && !HasTotals(rows, order.Sold)
        && order.Sold.Any(line => !line.IsReduced && line.ListPrice * line.Quantity != StatedOf(line)
            && (line.ByColumns > 0 || (order.Discount > 0 && AmountOf(line) > 0)));

    private static bool HasTotals(IReadOnlyList<Record> rows, IReadOnlyList<ShopLine> lines) =>
        (rows.First("total") ?? rows.First("subtotal")) is not null
        || lines.Any(line => line.TakenOff > line.ByColumns);

    private static bool ExplainsGaps(IReadOnlyList<Record> rows, ShopLine[] lines)
    {
        var discounted = lines.Where(line => AmountOf(line) > 0 || ShareOf(line) > 0).ToArray();
        return (discounted.Length > 0 && discounted.All(ExplainsGap))
            || (rows.Amount(Targets.Discount, new Faults()) is { } ofOrder && IsNear(
                Math.Abs(ofOrder), lines.Sum(GapOf), lines.Sum(line => Math.Abs(line.Quantity))));
    }

    // A line discount may be a total, a per-unit amount or a percentage of the list price.
    private static bool ExplainsGap(ShopLine line)
    {
        var (gap, pieces) = (GapOf(line), Math.Abs(line.Quantity));
        decimal[] readings = [AmountOf(line), AmountOf(line) * pieces, (StatedOf(line) + gap) * ShareOf(line) / Whole];
        return gap > 0 && readings.Any(discount => discount > 0 && IsNear(discount, gap, pieces));
    }

    // Allow for rounding of each unit price.
    private static bool IsNear(decimal one, decimal other, decimal pieces) =>
        Math.Abs(one - other) <= Cent * pieces / 2;

    private static decimal StatedOf(ShopLine line) => line.Amount + line.ByColumns;

    private static decimal GapOf(ShopLine line) =>
        Math.Max(0, (line.ListPrice * Math.Abs(line.Quantity)) - StatedOf(line) ?? 0);

    private static decimal AmountOf(ShopLine line) => Math.Abs(
        line.Row.Number("lineDiscount", new Faults()) ?? line.Row.Number(Targets.Discount, new Faults()) ?? 0);

    private static decimal ShareOf(ShopLine line) => Discounts.ShareOf(line.Row, new Faults());
}
