using Ecom.Import.Inference;
using Ecom.Import.Mappings;

namespace Ecom.Import.Proofs;

/// <summary>Compares a table's quantity and prices with the products that hold among its columns.</summary>
internal static class LineProof
{
    private const int MaxColumns = 40;
    private const int MaxRows = 40;

    // Discounts break the product in some rows.
    private const double MinShare = 0.6;

    public static void Check(ReadTable table)
    {
        if (!table.CanHaveLines)
        {
            return;
        }

        var quantity = table.FindNumbers(Targets.Quantity);
        var (price, amount) = (table.FindNumbers(Targets.Price), table.FindNumbers(Targets.LinePrice));
        var products = FindProducts(table).OrderBy(one => one.Count.Numbers.Average()).ToArray();
        var own = Array.FindAll(products, one => one.Count == quantity);
        if (quantity is not null && !table.Table.Has(Targets.Product)
            && table.FindNumbers(ColumnRoles.Total) is { } total)
        {
            var evidence = $"{quantity.Name} is not used, because {total.Name} is read as an order without lines.";
            table.AskNumbers(total, evidence, table.IsRepeated(total) ? null : Targets.LinePrice);
        }

        if (own is [] && products is [var found, ..]
            && (found.Each == price || found.All == amount || quantity is null))
        {
            table.Contradict(found.Count, $"{found}, but that is not how the rows are read.", Targets.Quantity);
        }
        else if (!own.Any(one => price is null ? one.All == amount : one.Each == price))
        {
            CheckAmount(table, price ?? amount, isPerUnit: price is not null, own);
        }
    }

    private static void CheckAmount(ReadTable table, SampledColumn? column, bool isPerUnit, Product[] products)
    {
        if (column is null)
        {
            return;
        }

        var reading = $"{column.Name} is read as the price of {(isPerUnit ? "one unit" : "all units in a row")}";
        var other = isPerUnit ? Targets.LinePrice : Targets.Price;
        if (Array.Find(products, one => column == (isPerUnit ? one.All : one.Each)) is { } product)
        {
            table.Contradict(column, $"{reading}, but {product}.", other);
        }
        else if (AmountInference.IsPerUnit(table.Draft, column, evidence: 1) == !isPerUnit)
        {
            var behaviour = isPerUnit ? "grows" : "does not grow";
            table.Contradict(column, $"{reading}, but for the same product it {behaviour} with the quantity.", other);
        }
        else if (LooksLikeUnitPrice(table, column) == !isPerUnit
            && table.Orders.All(one => one.Sums.CheckedOrders == 0))
        {
            table.AskNumbers(column, $"{reading}, but the rows with several units suggest otherwise.", other);
        }
    }

    // Even without product ids, the prices of single units come up again in the rows with several.
    private static bool? LooksLikeUnitPrice(ReadTable table, SampledColumn column)
    {
        var rows = table.Rows
            .Select(row => (Value: column.Numbers[row], Units: AmountInference.GetQuantity(table.Draft, row)))
            .Where(row => row is ( > 0, >= 1)).ToLookup(row => row.Units == 1);
        var prices = rows[true].Select(row => Math.Round(row.Value ?? 0, 2)).ToHashSet();
        var votes = rows[false].Sum(row => IsKnown(row.Value) - IsKnown(row.Value / row.Units));
        return Math.Abs(votes) >= Math.Max(2, rows[false].Count() / 4) ? votes > 0 : null;

        int IsKnown(double? price) => prices.Contains(Math.Round(price ?? 0, 2)) ? 1 : 0;
    }

    private static IEnumerable<Product> FindProducts(ReadTable table)
    {
        var columns = table.Numbers.Take(MaxColumns).ToArray();
        return
            from count in columns
            where count.MayBeCount || count == table.Draft[Targets.Quantity]
            let rows = table.Rows.Where(row => count.Numbers[row] is > 0 and not 1).Take(MaxRows).ToArray()
            from each in rows is [] ? [] : columns
            from all in columns
            where each != count && all != each && !each.IsLabel && !all.IsLabel
                && rows.Count(row => AddsUp(count.Numbers[row], each.Numbers[row], all.Numbers[row]))
                    >= rows.Length * MinShare
            select new Product(count, each, all);

        static bool AddsUp(double? units, double? price, double? total) =>
            price is > 0 and not 1 && total is { } sum && SumSearch.IsNear(price.Value, sum / units!.Value);
    }

    private sealed record Product(SampledColumn Count, SampledColumn Each, SampledColumn All)
    {
        public override string ToString() => $"{Each.Name} × {Count.Name} = {All.Name}";
    }
}
