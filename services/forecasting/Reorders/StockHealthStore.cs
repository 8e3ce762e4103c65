using Ecom.Forecasting.Sales;
using Ecom.Hosting.Http;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Reorders;

/// <summary>Compares stock with expected sales.</summary>
internal sealed class StockHealthStore(NpgsqlDataSource database, TimeProvider clock)
{
    /// <summary>An SQL expression on a forecast: its mean daily demand over the next four weeks.</summary>
    public const string ExpectedPerDay = "next28_days / nullif(least(28, cardinality(point)), 0)";

    // Stock that lasts longer than this many days is overstock.
    private const int MaxDaysOfCover = 90;

    // Computes the state of each product on sale.
    private const string Classified = $"""
        with {PurchaseOrderStore.Ordered}, known as (
            select products.product_id, products.name, supplier, stock, coalesce(units, 0)::int as under_way,
                   reorder_point, order_up_to, {ReorderStore.ArrivesInTime} as comes_in_time,
                   coalesce({ExpectedPerDay}, 0) as expected_per_day,
                   greatest(out_at, case when stock <= 0 then (
                       select max(placed_at) from order_lines
                       where order_lines.product_id = products.product_id and day >= out_at::date) end) as out_at
            from products
            left join forecasts using (product_id)
            left join supply using (product_id)
            left join ordered using (product_id)
            left join stock_outs on stock_outs.product_id = products.product_id and back_at is null
            where stock is not null and {StockStore.OnSale}
        ), classified as (
            select *, stock / nullif(expected_per_day, 0) as days_of_cover,
                   case when stock <= 0 then expected_per_day * extract(epoch from @now - out_at) / 86400.0 end
                       as units_lost,
                   case when expected_per_day = 0 then case when stock > 0 then 'unsold' else 'healthy' end
                        when stock <= 0 then 'out_of_stock'
                        when stock + under_way <= reorder_point and comes_in_time then 'low'
                        when stock > greatest(order_up_to, expected_per_day * @MaxDaysOfCover) then 'overstock'
                        else 'healthy' end as state
            from known
        )
        """;

    private const string WorstFirst = "array_position(@states, state), coalesce(units_lost, stock) desc";

    /// <summary>All states, most urgent first.</summary>
    public static IReadOnlyList<string> States { get; } = ["out_of_stock", "low", "overstock", "unsold", "healthy"];

    public static SortFields<string> SortFields { get; } = new(
        ("name", "lower(name)"),
        ("stock", "stock"),
        ("underWay", "under_way"),
        ("expectedPerDay", "expected_per_day"),
        ("daysOfCover", "days_of_cover"),
        ("unitsLost", "units_lost"));

    /// <summary>Returns a page of the products on sale whose stock is known, by default worst first.</summary>
    public async Task<IReadOnlyList<StockHealth>> ReadAsync(
        StockFilter filter, int skip, int count, CancellationToken cancellation) =>
        await database.QueryAsync<StockHealth>(
            $"""
            {Classified}
            select * from classified where {StockFilter.Matches}
            order by {(filter.Sort is { } sort ? SortFields.ToSql(sort) : WorstFirst)}, product_id
            offset @skip limit @count
            """,
            GetArguments(filter, skip, count),
            cancellation);

    public Task<List<StockTotal>> SumAsync(StockFilter filter, CancellationToken cancellation) =>
        database.QueryAsync<StockTotal>(
            $"""
            {Classified}
            select state, count(*) as products, sum(stock) as units from classified where {StockFilter.Matches}
            group by state order by array_position(@states, state)
            """,
            GetArguments(filter),
            cancellation);

    private object GetArguments(StockFilter filter, int skip = 0, int count = 0) => new
    {
        filter.State,
        filter.Supplier,
        filter.Search,
        states = States.ToArray(),
        skip,
        count,
        now = clock.GetUtcNow(),
        MaxDaysOfCover,
    };
}

/// <summary>The products in one state of stock health.</summary>
/// <param name="State">The state: out_of_stock, low, overstock, unsold or healthy.</param>
/// <param name="Products">The number of products.</param>
/// <param name="Units">The number of their units in stock.</param>
internal sealed record StockTotal(string State, long Products, long Units);

/// <summary>A product's stock compared with its expected demand.</summary>
internal sealed record StockHealth
{
    public required string ProductId { get; init; }

    public required string Name { get; init; }

    /// <summary>The supplier ID, if known.</summary>
    public string? Supplier { get; init; }

    /// <summary>
    /// The state: out_of_stock, low (an order is due), overstock, unsold (no demand is expected) or healthy.
    /// </summary>
    public required string State { get; init; }

    /// <summary>The number of units in stock.</summary>
    public required int Stock { get; init; }

    /// <summary>The units on order that have not arrived.</summary>
    public required int UnderWay { get; init; }

    /// <summary>The expected demand in units per day.</summary>
    public required double ExpectedPerDay { get; init; }

    /// <summary>The number of days that the stock will last, or null if no sales are expected.</summary>
    public double? DaysOfCover { get; init; }

    /// <summary>The estimated units of sales lost since the product ran out, or null while it is in stock.</summary>
    public double? UnitsLost { get; init; }
}
