using Ecom.Import.Inference;
using Ecom.Import.Mappings;

namespace Ecom.Import.Proofs;

/// <summary>Finds misread amounts that no sum can show, such as tax and shipping in each other's place.</summary>
internal static class AmountSigns
{
    private const int MinAmounts = 3;
    private const int MaxTaxPercent = 30;

    // The fields of each kind of amount, by the term in its name.
    private static readonly Dictionary<string, string[]> _kinds = new()
    {
        [ColumnRoles.Refund] = [ColumnRoles.Refunded, Targets.Returned],
        [Targets.Discount] = [Targets.Discount, "lineDiscount", Targets.DiscountPercent],
        [ColumnRoles.Tax] = [ColumnRoles.Tax, OptionalFields.Tax, "lineTax", "includedLineTax"],
        [ColumnRoles.Shipping] = [ColumnRoles.Shipping, OptionalFields.Shipping, "lineShipping"],
        [Targets.Quantity] = [Targets.Quantity],
    };

    /// <summary>Returns the role that a name suggests, unless it is that of a price or a total.</summary>
    public static string? FindPart(SampledColumn column)
    {
        var term = _kinds.Keys.FirstOrDefault(column.Terms.Contains);

        // These are names such as "Price after discount" and "Total incl. tax".
        var isQualified = column.Terms.Overlaps([NameTerms.Unknown, "net", "gross"])
            && column.Terms.Overlaps(["price", "total", "subtotal", "gross"]);
        return term is null || isQualified ? null : _kinds[term][0];
    }

    public static void Check(ReadTable table)
    {
        foreach (var column in table.Numbers)
        {
            foreach (var field in table.Draft.GetFields(column).Where(ColumnRoles.IsAmount))
            {
                if (FindDoubt(table, column, field) is ({ } evidence, var role))
                {
                    var label = FieldLabels.Get(field).ToLowerInvariant();
                    table.Contradict(column, $"{column.Name} is read as the {label}, but {evidence}.", role);
                }
            }
        }

        if (table.FindNumbers(OptionalFields.Tax) is { } tax && table.Draft.Mapping.IsCommon
            && !table.Table.Has(ColumnRoles.Total) && table.Orders.Count(HasWholeRate) * 2 < table.Orders.Length)
        {
            var evidence = $"{tax.Name} is read as a part of the prices, but it is no whole percentage of the rest.";
            table.Ask(tax, evidence, null, ColumnRoles.Tax, ColumnRoles.Unused);
        }
    }

    private static bool HasWholeRate(ReadOrder one) =>
        (double)one.Sums.IncludedTax / (double)(one.Order.Goods - one.Sums.IncludedTax) * 100 is var rate
        && Math.Abs(rate - Math.Round(rate)) < 0.1;

    // An order's amount counts once if its rows repeat it, which loses the equal amounts of two lines.
    private static bool LosesEqualLines(ReadTable table, SampledColumn column) => table.Draft.Product is not null
        && !table.IsRepeated(column) && table.Orders.Any(order => order.Rows is [var first, _, ..]
            && column.Numbers[first] > 0 && order.Rows.All(row => column.Numbers[row] == column.Numbers[first]));

    private static (string? Evidence, string? Role) FindDoubt(ReadTable table, SampledColumn column, string field)
    {
        var kind = _kinds.Keys.FirstOrDefault(term => _kinds[term].Contains(field));
        var isNamed = (kind is not null && column.Terms.Contains(kind)) || FieldNames.Rank(column, field) is not null;
        if (!isNamed && !column.IsUnknown && FindPart(column) is { } part && table.Draft.GetFields(column) is [_])
        {
            return ("its name says otherwise", part);
        }

        var (amounts, goods) = (table.GetSeries(column), table.GetSeries("", one => (double)one.Order.Goods));
        var charged = amounts.Values.Zip(goods.Values).Where(one => one is ( > 0, > 0)).DistinctBy(one => one.Second);
        var hasSeveral = charged.Count() >= MinAmounts;
        var isSameShare = hasSeveral && charged.DistinctBy(one => Math.Round(one.First / one.Second, 2)).Count() == 1;
        var isRate = hasSeveral && column.Numbers.Max() <= MaxTaxPercent
            && column.Numbers.Where(one => one > 0).Distinct().Count() * MinAmounts <= Math.Min(charged.Count(), 12);
        return (kind ?? field) switch
        {
            ColumnRoles.Tax when isRate => ("it does not grow with the goods, so it may be a rate", ColumnRoles.Unused),
            ColumnRoles.Tax when amounts.Sum * 2 > goods.Sum => ("it is more than half of the goods", null),
            ColumnRoles.Shipping when isSameShare && !isNamed => ("it is a fixed share of the goods", ColumnRoles.Tax),
            Targets.Quantity when !isNamed && !column.MayBeCount => ("many rows have no small count", null),
            ColumnRoles.Refund or Targets.Discount or ColumnRoles.Shipping
                when !isNamed && amounts.Sum >= goods.Sum && !table.Table.Has(Targets.Event) =>
                ("it is as large as the goods", null),
            Targets.Price or Targets.LinePrice when IsOrderAmount(table, column) =>
                ("it is the same in all rows of an order", ColumnRoles.Total),
            ColumnRoles.Total when AmountInference.VariesWithinOrders(table.Draft, column) && !table.IsRepeated(column)
                && !table.Orders[0].Order.HasPrices && amounts.Sum > table.Orders.Sum(one => (double)one.Sums.Total) + 1
                => ("the rows of an order have different amounts", Targets.LinePrice),
            _ when field is Targets.Discount or ColumnRoles.Shipping or ColumnRoles.Tax or OptionalFields.Tax
                && LosesEqualLines(table, column) => ("each row has its own amount, and equal ones count once", field),
            _ => (null, null),
        };
    }

    private static bool IsOrderAmount(ReadTable table, SampledColumn column) => !table.IsConfirmed
        && table.Orders[0].Sums is not { CheckedOrders: 1, DifferingOrders: 0 }
        && column.Distinct.Count > MinAmounts && table.IsRepeated(column, MinAmounts)
        && !AmountInference.VariesWithinOrders(table.Draft, column);
}
