using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Orders;

/// <summary>Finds what was taken off the prices of an order, whether its file states amounts or shares.</summary>
public static class Discounts
{
    private const decimal Whole = 100;
    private const decimal Cent = 0.01m;

    /// <summary>The total of a line if it is below pieces × price: then it has the discount taken off.</summary>
    public static decimal? LowerTotal(Record row, decimal amount) =>
        row.Number(Targets.LinePrice, new Faults()) is { } total && Math.Abs(total) < amount && total != 0
            ? Math.Abs(total) : null;

    /// <summary>The discount of a line in percent; 0 if it states none.</summary>
    public static decimal ShareOf(Record row, Faults faults) =>
        PercentOf(row, "lineDiscount") ?? PercentOf(row, Targets.Discount)
            ?? Math.Abs(row.Number(Targets.DiscountPercent, faults) ?? 0);

    /// <summary>What a line cost after the discount that its columns state.</summary>
    /// <param name="row">The line.</param>
    /// <param name="amount">What it cost before.</param>
    /// <param name="faults">Takes what cannot be read.</param>
    public static decimal TakeOffLine(Record row, decimal amount, Faults faults)
    {
        var share = ShareOf(row, faults);
        var discount = PercentOf(row, "lineDiscount") is null ? Math.Abs(row.Number("lineDiscount", faults) ?? 0) : 0;
        return Math.Max(0, (amount * (1 - (Math.Min(share, Whole) / Whole))) - discount);
    }

    /// <summary>What was taken off the order as a whole; null if the file does not say.</summary>
    /// <param name="rows">Rows of the order.</param>
    /// <param name="lines">Its lines, their own discounts taken off.</param>
    /// <param name="paid">What was paid without shipping; null if the file does not say.</param>
    /// <param name="faults">Takes what cannot be read.</param>
    public static decimal? OfOrder(
        IReadOnlyList<Record> rows, IReadOnlyList<ShopLine> lines, decimal? paid, Faults faults)
    {
        var goods = lines.Sum(line => line.Amount);
        var stating = rows.Where(row => row[Targets.Discount] is not null && PercentOf(row, Targets.Discount) is null
            && !lines.Any(line => line.Row == row && IsShareOf(line))).ToArray();
        if (stating.Length == 0)
        {
            // Where a coupon has no column of its own, only the total shows it.
            return rows.First("coupon") is not null && paid > 0 && paid < goods ? goods - paid : null;
        }

        if (lines.Count > 0 && (paid == goods || lines[0].IsReduced))
        {
            // The lines are stated as they were paid.
            return 0;
        }

        // In a list of any shop the column may hold the name of a coupon.
        var unread = stating[0].Table.Mapping.IsCommon ? new Faults() : faults;
        var stated = Math.Abs(stating.Amount(Targets.Discount, unread) ?? 0);
        return Math.Max(0, stated - lines.Sum(line => line.TakenOff));
    }

    // Accountants write 25 for 25 %: then it is what the line's own total has taken off.
    private static bool IsShareOf(ShopLine line) =>
        line.TakenOff > 0 && line.Row.Number(Targets.Discount, new Faults()) is { } share and > 0 and <= Whole
        && Math.Abs(((line.Amount + line.TakenOff) * share / Whole) - line.TakenOff) < Cent
        && Math.Abs(share - line.TakenOff) >= Cent;

    private static decimal? PercentOf(Record row, string target) =>
        row[target] is { } text && text.EndsWith('%')
            && NumberText.TryRead(text.AsSpan(0, text.Length - 1).Trim(), row.Table.Point, out var share)
                ? Math.Abs(share) : null;
}
