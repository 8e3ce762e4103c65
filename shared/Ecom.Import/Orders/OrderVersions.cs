using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Orders;

/// <summary>Decides whether the rows of an order may replace another version of it.</summary>
public static class OrderVersions
{
    private const decimal Cent = 0.01m;

    /// <summary>Returns a time at which the order was as the rows describe it; null if there is none.</summary>
    public static DateTimeOffset? GetTime(IReadOnlyList<Record> rows)
    {
        var table = rows[0].Table;
        var written = table.Table.ModifiedAt;
        return table.Export.ReplacesOrders ? written
            : rows.Time(Targets.Updated) ?? (table.Export.LatestTime > written ? written : table.Export.LatestTime);
    }

    /// <summary>Returns whether the rows have all lines of the order. Those of a filtered export do not.</summary>
    public static bool IsComplete(IReadOnlyList<Record> rows) =>
        rows[0].Table.Mapping.Holds == RecordKind.Orders && rows.First(Targets.Product) is not null
        && (rows[0].Table.Export.ReplacesOrders || IsObject(rows[0])
            || (rows.First(Targets.Product) != OrderEvents.UnnamedGoods && HasBuyerColumn(rows) && AddsUp(rows)));

    /// <summary>Returns the newest complete version of an order that several exports or objects describe.</summary>
    public static IReadOnlyList<Record> SelectNewest(IReadOnlyList<Record> rows)
    {
        if ((rows[0].Table == rows[^1].Table && !IsObject(rows[0]))
            || !rows.All(row => row.Table.Has(Targets.Product) && row.Table.Has(Targets.Time)))
        {
            return rows;
        }

        return rows.GroupBy(row => (row.Table, IsObject(row) ? row.Line : 0)).Select(version => version.ToArray())
            .Where(IsComplete).OrderBy(GetTime).ThenByDescending(OrderState.AreUnpaid).LastOrDefault() ?? rows;
    }

    // An object that lists the refunds of an order also lists all of its lines.
    private static bool IsObject(Record row) =>
        row.Table.Has(Targets.Refunds) && row.Table.Table is ObjectTable;

    private static bool HasBuyerColumn(IReadOnlyList<Record> rows) => rows.Any(row =>
        row.Table.Has(Targets.Email) || row.Table.Has(Targets.Customer) || row.Table.Has(Targets.CustomerKey));

    // Exports differ in whether their prices include discounts and tax, so any of these sums may match.
    private static bool AddsUp(IReadOnlyList<Record> rows)
    {
        var subtotal = rows.Number("subtotal");
        var paid = rows.Number("total") - Amount("shipping") - Amount(OptionalFields.Shipping);
        if (subtotal is null && paid is null)
        {
            return false;
        }

        var lines = rows.Where(row => OrderReader.IsLine(row) && row[Targets.Type] is not ("none" or "refund"))
            .Select(row => (Row: row, Units: row.Number(Targets.Quantity) ?? 1))
            .Select(line => (line.Row, line.Units, Total: line.Row.Number(Targets.LinePrice),
                Gross: line.Row.Number(Targets.Price) * line.Units)).ToArray();
        var gross = lines.Sum(line => line.Gross ?? line.Total ?? 0);
        var net = lines.Sum(line => line.Total ?? Discounts.ApplyToLine(line.Row, line.Gross ?? 0));
        decimal[] sums = [net, net - Amount(Targets.Discount), gross - Amount(Targets.Discount)];
        decimal?[] stated = [subtotal, paid, paid - Amount("tax") - Amount(OptionalFields.Tax)];
        var rounding = Cent * Math.Max(1, lines.Sum(line => line.Units) / 2);
        return stated.OfType<decimal>().Any(amount => sums.Any(sum => Math.Abs(amount - sum) <= rounding));

        decimal Amount(string target) => Math.Abs(rows.Amount(target) ?? 0);
    }
}
