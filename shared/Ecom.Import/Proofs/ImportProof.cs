using System.Globalization;
using Ecom.Import.Inference;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;
using Ecom.Import.Reading;

namespace Ecom.Import.Proofs;

/// <summary>Whether the files' own arithmetic agrees with how they are read.</summary>
/// <param name="Verdict">"confirmed", "contradicted", or "unconfirmed" if nothing in the files can tell.</param>
/// <param name="Warnings">Questions that don't stop the import, although its figures may be wrong.</param>
public sealed record ImportProof(string Verdict, IReadOnlyList<FormatPrompt> Warnings)
{
    public const string Confirmed = "confirmed";
    public const string Contradicted = "contradicted";
    public const string Unconfirmed = "unconfirmed";

    /// <summary>The verdict as a sentence.</summary>
    public string Summary => Verdict switch
    {
        Contradicted => "The file's own figures contradict this reading.",
        Confirmed when Warnings is [] => "The file's own totals confirm this reading.",
        Confirmed => "The amounts add up, but the answers to the warnings may change them.",
        _ when Warnings is [] => "Nothing in the file can confirm this reading. Compare it with your shop's figures.",
        _ => "This reading is not confirmed, and the answers to the warnings may change it.",
    };

    /// <returns>Null if the files have no sales.</returns>
    internal static ImportProof? Create(History history, IReadOnlyList<MappingDraft> drafts, DateTimeOffset now)
    {
        var figures = history.Figures;
        ReadTable[] tables =
        [
            .. from draft in drafts
               join table in history.Tables on draft.Sample.Table equals table.Table
               where draft is { Kind: RecordKind.Orders or RecordKind.Events, IsReturns: false }
               select new ReadTable(draft, table, figures),
        ];
        var empty = figures.LeftOut.GetValueOrDefault(HistoryTotals.WithoutGoods);
        if (figures.SalesByDay.Count + empty == 0 || tables is [])
        {
            return null;
        }

        var sums = figures.Currencies.Aggregate(new OrderSums(), (all, one) => all.Add(one.Value.Sums));
        var addsUp =
            SumSearch.Holds(sums.CheckedOrders, sums.DifferingOrders, (double)sums.Unexplained, (double)sums.Total);
        var isChecked = sums.CheckedOrders * 2 > figures.Currencies.Sum(one => one.Value.Sales);
        foreach (var table in tables.Where(table => table.HasColumnsToCheck))
        {
            // Sums mean nothing while a line's amount is wrong.
            LineProof.Check(table);
            if (!table.IsContradicted)
            {
                new SumProof(table, isChecked && addsUp).Check();
            }

            AmountSigns.Check(table);
            RowSigns.Check(table);
        }

        Array.ForEach(tables, table => table.Warn("orders", RowSigns.DescribeIds(table)));
        var first = Array.Find(tables, one => one.Table.Has(ColumnRoles.Total)) ?? tables[0];
        first.Warn("totals", empty * 5 > figures.Orders ? $"Orders without a quantity or goods: {empty}." : null);
        first.Warn("totals", sums.Total == 0 ? "All sales have the value 0." : addsUp ? null : Describe(sums, figures));
        first.Warn("period", DateSigns.Describe(figures, now));
        return new ImportProof(
            !addsUp || tables.Any(table => table.IsContradicted) ? Contradicted
                : isChecked || tables.Any(table => table.IsConfirmed) ? Confirmed
                : Unconfirmed,
            [.. tables.SelectMany(table => table.Draft.Warnings)]);
    }

    private static string Describe(OrderSums sums, HistoryTotals figures)
    {
        var (order, one, rows) = figures.Samples.Find(sample => sample.Sums.DifferingOrders > 0);
        var example = order is null ? "" : string.Create(
            CultureInfo.InvariantCulture,
            $" In line {rows[0].Line}, the goods after discounts come to {one.Goods - one.Discounts:N2} and all parts "
            + $"to {one.Total - one.Unexplained:N2}, but the total is {one.Total:N2}.");
        return $"{sums.DifferingOrders} of {sums.CheckedOrders} orders don't add up to their stated amounts.{example} "
            + "A column may be misread, or the export may lack some lines, taxes or fees.";
    }
}
