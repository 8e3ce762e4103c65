using Ecom.Import.Inference;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;
using Ecom.Import.Reading;

namespace Ecom.Import.Proofs;

/// <summary>The first sales of a table beside the cells that they were read from, and the doubts about them.</summary>
internal sealed class ReadTable
{
    private const int MaxOrders = 1_000;
    private const int MaxWarnings = 8;

    public ReadTable(MappingDraft draft, MappedTable table, HistoryTotals figures)
    {
        (Draft, Table) = (draft, table);
        var byLine = draft.Sample.Lines.Index().ToLookup(row => row.Item, row => row.Index);
        var orders =
            from sample in figures.Samples
            let sold = sample.Order.Sold.Select(line => line.Row).ToHashSet()
            let lines = sample.Rows.Where(row => row.Table == table && (sold.Contains(row) || !OrderReader.IsLine(row)))
                .Select(row => row.Line).Distinct().ToArray()
            where lines.Length > 0 && lines.All(byLine.Contains)

            // In XML without line breaks, a line does not identify the rows of one order.
            where lines.Sum(line => byLine[line].Count()) <= sample.Rows.Count
            select new ReadOrder(sample.Order, sample.Sums, [.. lines.SelectMany(line => byLine[line])]);
        Orders = [.. orders.Take(MaxOrders)];
        Rows = [.. Orders.SelectMany(order => order.Rows)];
    }

    public MappingDraft Draft { get; }

    public MappedTable Table { get; }

    public ReadOrder[] Orders { get; }

    /// <summary>The sampled rows that count as sales.</summary>
    public int[] Rows { get; }

    /// <summary>The columns that have a number other than 0 in a sale.</summary>
    public SampledColumn[] Numbers => field ??=
        [.. Draft.Sample.Columns.Where(one => one.IsNumber && Rows.Any(row => one.Numbers[row] is not (null or 0)))];

    /// <summary>False for a vendor's nested objects, whose amounts are computed from several lists.</summary>
    public bool HasColumnsToCheck => Draft.Kind == RecordKind.Orders && Orders is not [] && !Table.Has(Targets.Refunds);

    /// <summary>Whether a row can be a line, because no other table or packed cell has the lines.</summary>
    public bool CanHaveLines =>
        Draft.Mapping.Packed is null && (Table.Has(Targets.Product) || !Orders.Any(one => one.Order.HasLines));

    public bool IsConfirmed { get; set; }

    public bool IsContradicted { get; private set; }

    public bool IsAnswered(SampledColumn column) => Draft.FindAnswer(ColumnRoles.Prefix + column.Name) is not null;

    /// <summary>Returns the column of a field if it has numbers other than 0.</summary>
    public SampledColumn? FindNumbers(string target) =>
        Array.Find(Numbers, column => Draft.GetFields(column).Contains(target));

    /// <summary>Returns whether a column repeats one amount in all rows of an order.</summary>
    public bool IsRepeated(SampledColumn column, int minOrders = 1)
    {
        var groups = Orders.Select(order => order.Rows.Select(row => column.Numbers[row]).OfType<double>().ToArray())
            .Where(values => values.Length > 1 && values.Any(value => value != 0)).ToArray();
        return groups.Length >= minOrders && groups.Count(values => values.Distinct().Count() > 1) * 10 < groups.Length;
    }

    /// <summary>Returns a column's amount for each order.</summary>
    public Series GetSeries(SampledColumn column)
    {
        var count = IsRepeated(column) ? 1 : int.MaxValue;
        var series = GetSeries(column.Name, order =>
            order.Rows.Select(row => column.Numbers[row]).OfType<double>().Take(count).Sum());
        return series with { Column = column };
    }

    public Series GetSeries(string name, Func<ReadOrder, double> read) =>
        new(name, Array.ConvertAll(Orders, order => Math.Abs(read(order))));

    public Series Multiply(SampledColumn column) => GetSeries(
        $"{column.Name} × quantity",
        order => order.Rows.Sum(row => column.Numbers[row] * AmountInference.GetQuantity(Draft, row) ?? 0));

    /// <summary>Asks about a column of numbers that the file's arithmetic shows to be misread.</summary>
    public void Contradict(SampledColumn column, string evidence, string? suggested, bool isTerm = false)
    {
        IsContradicted |= !IsAnswered(column);
        AskNumbers(column, evidence, suggested, isTerm);
    }

    /// <summary>Asks about a column of numbers, and offers the roles that its values allow.</summary>
    public void AskNumbers(SampledColumn column, string evidence, string? suggested, bool isTerm = false)
    {
        // A factor or a rate is no amount of money.
        var roles = suggested is Targets.Quantity or ColumnRoles.Unused ? [] : AmountRoles.Find(this, column, isTerm);
        var fields = Draft.GetFields(column);
        Ask(column, evidence, suggested, [.. fields is [] ? roles : roles.Except(fields).Append(ColumnRoles.Unused)]);
    }

    public void Ask(SampledColumn column, string evidence, string? suggested, params string[] roles)
    {
        if (Draft.Warnings.Count < MaxWarnings)
        {
            Add(ColumnRoles.Prefix + column.Name, $"{evidence} What does {column.Name} hold?", suggested, roles);
        }
    }

    /// <summary>Adds a warning that the user can only accept, unless its text is null.</summary>
    public void Warn(string id, string? text)
    {
        if (text is not null)
        {
            Add(id, text, null, []);
        }
    }

    private void Add(string id, string text, string? suggested, string[] roles)
    {
        var choices = roles.Prepend(suggested).Append(ColumnRoles.Keep).OfType<string>();
        Draft.Warn(id, text, suggested, [.. choices.Select(role => (role, ColumnRoles.Labels[role]))]);
    }
}

/// <summary>A sale and its rows in the sample.</summary>
internal sealed record ReadOrder(ShopOrder Order, OrderSums Sums, int[] Rows);
