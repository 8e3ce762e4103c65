using System.Globalization;
using Ecom.Import.Reading;
using Ecom.Import.Sending;
using static Ecom.Import.Reading.HistoryDisplay;

namespace Ecom.Cli.Import;

/// <summary>The parts of an import's preview that the console shows as tables, as lines for the terminal.</summary>
internal static class PreviewText
{
    private static readonly CultureInfo _english = CultureInfo.InvariantCulture;

    /// <summary>Returns a few orders and the best sellers. They may contain control characters.</summary>
    public static IEnumerable<string> SampleLines(ReadingSample sample)
    {
        foreach (var order in sample.Orders)
        {
            yield return "  " + Joined(
            [
                $"order {order.Id}", Day(order.PlacedAt, withYear: true), .. order.Lines.Select(Line),
                order.MoreLines > 0 ? $"{order.MoreLines} more" : null, $"total {Money(order.Total)}",
            ]);
        }

        if (sample.Products > 0)
        {
            yield return $"  {Count(sample.Products, "product")} sold, above all "
                + Joined([.. sample.BestSellers.Select(Line)]);
        }
    }

    /// <summary>Returns the sums and months that an owner can compare with the shop, and the check's result.</summary>
    public static IEnumerable<string> ProofLines(ImportReport report)
    {
        if (report is not { Sums: { } sums, Proof: { } proof })
        {
            yield break;
        }

        yield return $"  goods {Money(sums.Goods)} − discounts {Money(sums.Discounts)}"
            + $" + shipping {Money(sums.Shipping)} + tax {Money(sums.Tax)}{Part("fees", sums.Fees)}"
            + $"{Part("unexplained", sums.Unexplained)} = total {Money(sums.Total)}";
        yield return "  " + Joined(
            string.Create(_english, $"units: {sums.Units:#,0.##}"),
            sums.IncludedTax > 0 ? $"the prices include {Money(sums.IncludedTax)} of tax" : null);
        foreach (var year in report.Months.GroupBy(month => month.Month.Year))
        {
            yield return $"  orders in {year.Key}: "
                + Joined([.. year.Select(month => string.Create(_english, $"{month.Month:MMM} {month.Orders:N0}"))]);
        }

        yield return "  " + proof.Summary;
        foreach (var order in proof.Differences)
        {
            yield return $"    order {order.Order} in line {order.Line} adds up to {Money(order.Sum)}, "
                + $"and its total is {Money(order.Total)}";
        }

        if (sums.DifferingOrders - proof.Differences.Count is > 0 and var more)
        {
            yield return $"    and {Count(more, "more order")}";
        }

        static string Part(string name, decimal amount) => Math.Abs(amount) < 0.005m ? ""
            : $" {(amount > 0 ? '+' : '−')} {name} {Money(Math.Abs(amount))}";
    }

    private static string Line(SampleLine line) => string.Create(_english, $"{line.Quantity:#,0.####} × {line.Product}")
        + (line.Price is { } price ? $" at {Money(price)}" : "");
}
