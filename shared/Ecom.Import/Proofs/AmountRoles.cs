using Ecom.Import.Inference;
using Ecom.Import.Mappings;

namespace Ecom.Import.Proofs;

/// <summary>Finds what a column of numbers can hold, from its size beside the goods of the same orders.</summary>
internal static class AmountRoles
{
    // These shares of the goods are generous, because the goods may be misread too.
    private const double MinWholeShare = 0.25;
    private const double MaxPartShare = 0.6;
    private const double MaxTaxShare = 0.35;
    private const int MaxSmallestCount = 3;

    /// <param name="table">The table.</param>
    /// <param name="column">The column.</param>
    /// <param name="isTerm">Whether a sum shows that the column is added to the goods or taken off them.</param>
    public static IEnumerable<string> Find(ReadTable table, SampledColumn column, bool isTerm)
    {
        var (amounts, named) = (table.GetSeries(column), AmountSigns.FindPart(column));
        var goods = table.Orders.Sum(one => (double)one.Order.Goods);
        var isUsuallySet = amounts.Values.Count(value => value > 0) * 2 > table.Orders.Length;
        var isCount = column.MayBeCount && column.Numbers.Min() <= MaxSmallestCount
            && column.Numbers.All(one => one is null || one % 1 == 0);
        var isPart = isTerm || amounts.Sum <= goods * MaxPartShare;
        var isTax = amounts.Sum <= goods * MaxTaxShare;
        var isOrderAmount = IsWhole(amounts) && !AmountInference.VariesWithinOrders(table.Draft, column);
        (string Role, bool IsPossible)[] roles =
        [
            (Targets.Quantity, table.CanHaveLines && isCount && !isTerm),
            (Targets.Price, table.CanHaveLines && IsWhole(table.Multiply(column))),
            (Targets.LinePrice, table.CanHaveLines && IsWhole(amounts)),
            (ColumnRoles.Subtotal, isOrderAmount),
            (ColumnRoles.Total, isOrderAmount),
            (Targets.Discount, isPart),
            (ColumnRoles.Shipping, isPart),
            (ColumnRoles.Tax, isTax),
            (OptionalFields.Tax, isTax),
            ("fee", isPart),
            (ColumnRoles.Refunded, !isUsuallySet),
        ];
        return roles.Where(one => one.IsPossible || one.Role == named).Select(one => one.Role);

        bool IsWhole(Series series) => isUsuallySet && !isTerm && (series.Sum >= goods * MinWholeShare
            || (named is null && !column.IsUnknown && column.Terms.Overlaps(["price", "amount", "total"])));
    }
}
