namespace Ecom.Analytics.Stats.Blocks;

/// <summary>A kind of row that reports add up, with the SQL expression of each of its columns.</summary>
internal sealed class BlockSource(string name, string rowsOfDay, Dictionary<string, string> columns)
{
    /// <summary>The column with the Unix time in seconds.</summary>
    public const string Time = "time";

    /// <summary>The column with the id of a line's sale. The lines of a sale follow each other.</summary>
    public const string Sale = "sale";

    /// <summary>The column with the <see cref="CustomerHash"/>, 0 for a guest, or <see cref="Erased"/>.</summary>
    public const string Customer = "customer";

    public const string CustomerHash = "hashtextextended(customer_id, 0)";
    public const long Erased = 1;

    public static readonly BlockSource Sales = new("sales", "sales s where day = $1", new(ListSaleColumns("s"))
    {
        ["tax"] = "tax",
        ["shipping"] = "shipping",
        ["total_sales"] = "total",
        ["gift_cards"] = "gift_cards",
        ["other_charges"] = "total - (gross - discounts - refunds) - tax - shipping",
        ["margin"] = "costed_sales - cost",
        ["costed_sales"] = "costed_sales",
        ["costed_lines"] = "abs(costed_lines)",
    });

    // The offsets fix the plan, because the statistics know nothing about a new day.
    public static readonly BlockSource Lines = new(
        "lines",
        """
        (select * from sales where day = $1 offset 0) s,
            lateral (select * from sale_lines where sale_id = s.sale_id offset 0) l
        order by s.sale_id
        """,
        new(ListSaleColumns("l"))
        {
            [Sale] = "s.sale_id",
            ["product"] = "product_id",
            ["margin"] = "coalesce(l.gross - l.discounts - l.refunds - l.cost, 0)",
            ["costed_sales"] = "case when l.cost is null then 0 else l.gross - l.discounts - l.refunds end",
            ["costed_lines"] = "(l.cost is not null)::int",
        });

    public static readonly BlockSource Visits = new("visits", "visits where day = $1", new(
    [
        new(Time, "floor(date_part('epoch', started_at))::bigint"),
        .. Dimension.OfVisits.Select(dimension => KeyValuePair.Create(dimension.Name, dimension.Column)),
        .. Metric.FunnelSteps.Select((metric, step) => KeyValuePair.Create(metric.Name, $"(step >= {step})::int")),
    ]));

    public static IReadOnlyList<BlockSource> All { get; } = [Sales, Lines, Visits];

    public string Name => name;

    public IReadOnlyCollection<string> Columns => columns.Keys;

    /// <summary>The SQL expression of a column.</summary>
    public string this[string column] => columns[column];

    /// <summary>Returns the column from which a dimension's value is read or looked up.</summary>
    public static string GetColumn(Dimension dimension) =>
        Dimension.OfProducts.Contains(dimension) ? Dimension.Product.Name
        : dimension == Dimension.Segment ? Customer
        : dimension.Name;

    /// <summary>Returns a statement that reads columns of the rows of the day <c>$1</c>.</summary>
    public string SelectRows(IEnumerable<string> names) =>
        $"select {string.Join(", ", names.Select(column => columns[column]))} from {rowsOfDay}";

    private static Dictionary<string, string> ListSaleColumns(string table) =>
        new(Dimension.OfOrders.Except([Dimension.Segment]).ToDictionary(by => by.Name, by => $"s.{by.Column}"))
        {
            [Time] = "floor(date_part('epoch', s.occurred_at))::bigint",
            [Customer] = $"case when s.erased then {Erased} else coalesce({CustomerHash}, 0) end",
            ["orders"] = "(s.kind = 'order')::int",
            ["cancelled_orders"] = "(s.kind = 'cancellation')::int",
            ["estimated_orders"] = "(s.kind = 'order' and s.estimated)::int",
            ["list_reductions"] = $"{table}.list_reductions",
            ["gross_sales"] = $"{table}.gross",
            ["discounts"] = $"{table}.discounts",
            ["discounted_sales"] = $"{table}.gross - {table}.discounts",
            ["refunds"] = $"{table}.refunds",
            ["net_sales"] = $"{table}.gross - {table}.discounts - {table}.refunds",
            ["units"] = $"{table}.units",
            ["units_ordered"] = $"{table}.units * (s.kind in ('order', 'edit'))::int",
            ["units_returned"] = $"-{table}.units * (s.kind = 'refund')::int",
        };
}
