using Ecom.Import.Mappings;
using Ecom.Import.Reading;

namespace Ecom.Import.Orders;

/// <summary>Tells whether the rows with one order number are copies of an order, or different orders.</summary>
internal static class RepeatedNumbers
{
    // Tills restart their receipt numbers every day or year, and each store has its own.
    public static bool IsReused(IReadOnlyList<Record> rows)
    {
        var buyers = rows.Where(row => row.Raw(Targets.Time) is not null)
            .Where(row => GetBuyer(row) is { } buyer && !CellValues.IsAnonymous(buyer))
            .DistinctBy(GetBuyer, StringComparer.OrdinalIgnoreCase);
        var accounts = rows.Select(row => row[Targets.Customer]).OfType<string>()
            .Where(id => !CellValues.IsAnonymous(id)).Distinct(StringComparer.OrdinalIgnoreCase);
        return rows[0].Table == rows[^1].Table && (buyers.DistinctBy(row => row.Raw(Targets.Time)).Skip(1).Any()
            || (rows[0].Table.Mapping.IsCommon && accounts.Skip(1).Any()));
    }

    public static bool AreFromSeveralStores(IReadOnlyList<Record> rows) => rows[0].Table != rows[^1].Table
        && rows.Where(IsDatedSale).DistinctBy(row => row.Table).GroupBy(row => row.Table.Mapping.Name)
            .Any(exports => exports.Any(other => AreDifferentOrders(exports.First(), other)));

    // If an order appears in overlapping exports, the last one wins. A split export may end in the middle of an order;
    // in that case no product appears in both parts.
    public static IReadOnlyList<Record> RemoveCopies(IReadOnlyList<Record> group, HistoryTotals figures)
    {
        var rows = group;
        var last = group[^1].Table;
        foreach (var same in group[0].Table == last ? [] : group.GroupBy(row => row.Table.Mapping.Name))
        {
            var newest = same.Last().Table;
            var products = same.Where(row => row.Table == newest).Select(row => row[Targets.Product]).ToHashSet();
            var older = same.Where(row => row.Table != newest).ToArray();
            if (older.Any(row => products.Contains(row[Targets.Product])))
            {
                rows = [.. rows.Except(older)];
                if (older.Except(same.Except(older), Record.SameContent).FirstOrDefault() is { } changed)
                {
                    figures.ReplacedTables.Add((changed.Table.Table.Name, newest.Table.Name));
                }
            }
        }

        if (last.Mapping.Holds == RecordKind.Events && !last.DerivesOrders)
        {
            rows = WithoutReloads(rows);
        }

        return last.RepeatedRows == RepeatedRows.Drop ? [.. rows.Distinct(Record.SameContent)] : rows;
    }

    private static string? GetBuyer(Record row) => row[Targets.Email] ?? row[Targets.Customer];

    // A later file may add a return to an order.
    private static bool IsDatedSale(Record row) => row is { IsRejected: false, Table.Mapping.Holds: RecordKind.Orders }
        && row[Targets.Type] != OrderState.Refund && row[Targets.Event] != OrderState.Refund
        && row.Number(Targets.Quantity) is not < 0 && row.Number("total") is not < 0
        && row.Time(Targets.Time) is not null;

    // Overlapping exports of one shop agree on the buyer or on the time.
    private static bool AreDifferentOrders(Record first, Record other)
    {
        var gap = (first.Time(Targets.Time) - other.Time(Targets.Time))!.Value.Duration();
        return (GetBuyer(first), GetBuyer(other)) is ({ } buyer, { } otherBuyer) && !CellValues.IsAnonymous(buyer)
            ? gap > TimeSpan.Zero && !buyer.Equals(otherBuyer, StringComparison.OrdinalIgnoreCase)
            : gap.TotalDays >= 1;
    }

    // Reloading the confirmation page reports the same purchase again.
    private static IReadOnlyList<Record> WithoutReloads(IReadOnlyList<Record> rows)
    {
        var kept = new List<Record>();
        var products = new HashSet<(string? Event, string? Product)>();
        foreach (var source in rows.GroupBy(row => (row.Table, row.Line)))
        {
            var named = source.Select(row => (row[Targets.Event], row[Targets.Product])).ToArray();
            if (!named.Any(products.Contains))
            {
                kept.AddRange(source);
                products.UnionWith(named);
            }
        }

        return kept;
    }
}
