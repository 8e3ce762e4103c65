using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Forecasting.Storage;

/// <summary>What stock is worth against what is expected to sell.</summary>
internal sealed class StockHealthStore(NpgsqlDataSource database, TimeProvider clock)
{
    // Stock for more days than this is too much.
    private const int MostDaysOfCover = 90;

    // The state of each product on sale, and a page of those that are asked for.
    private const string Judged = $"""
        with {PurchaseOrderStore.Ordered}, known as (
            select products.product_id, products.name, supplier, stock, coalesce(units, 0)::int as under_way,
                   reorder_point, order_up_to, {ReorderStore.ComesInTime} as comes_in_time,
                   coalesce(next28_days / nullif(least(28, cardinality(point)), 0), 0) as expected_per_day,
                   greatest(out_at, case when stock <= 0 then (
                       select max(placed_at) from order_lines
                       where order_lines.product_id = products.product_id and day >= out_at::date) end) as out_at
            from products
            left join forecasts using (product_id)
            left join supply using (product_id)
            left join ordered using (product_id)
            left join stock_outs on stock_outs.product_id = products.product_id and back_at is null
            where stock is not null and {StockStore.OnSale} and (@supplier is null or supplier = @supplier)
        ), judged as (
            select *, stock / nullif(expected_per_day, 0) as days_of_cover,
                   case when stock <= 0 then expected_per_day * extract(epoch from @now - out_at) / 86400.0 end
                       as units_lost,
                   case when expected_per_day = 0 then case when stock > 0 then 'unsold' else 'healthy' end
                        when stock <= 0 then 'out_of_stock'
                        when stock + under_way <= reorder_point and comes_in_time then 'low'
                        when stock > greatest(order_up_to, expected_per_day * @MostDaysOfCover) then 'overstock'
                        else 'healthy' end as state
            from known
        )
        select * from judged
        where @state is null or state = @state
        order by array_position(@states, state), coalesce(units_lost, stock) desc, product_id
        offset @skip limit @count
        """;

    /// <summary>Every state, the one to look at first first.</summary>
    public static IReadOnlyList<string> States { get; } = ["out_of_stock", "low", "overstock", "unsold", "healthy"];

    /// <summary>Products on sale whose stock is known, by state; first those with the most units at stake.</summary>
    /// <param name="state">One of <see cref="States"/>; null for all.</param>
    /// <param name="supplier">Of products bought from it; null for all.</param>
    /// <param name="skip">Rows to leave out.</param>
    /// <param name="count">Most rows.</param>
    /// <param name="cancellation">Stops the query.</param>
    public async Task<IReadOnlyList<StockHealth>> ReadAsync(
        string? state, string? supplier, int skip, int count, CancellationToken cancellation)
    {
        return await database.QueryAsync<StockHealth>(
            Judged,
            new
            {
                state,
                states = States.ToArray(),
                supplier,
                skip,
                count,
                now = clock.GetUtcNow(),
                MostDaysOfCover,
            },
            cancellation);
    }
}

/// <summary>The stock of one product against its demand.</summary>
internal sealed record StockHealth
{
    public required string ProductId { get; init; }

    public required string Name { get; init; }

    /// <summary>Who sells it to the shop, if known.</summary>
    public string? Supplier { get; init; }

    /// <summary>out_of_stock, low (an order is due), overstock, unsold (nobody buys it), or healthy.</summary>
    public required string State { get; init; }

    /// <summary>The number of units in stock.</summary>
    public required int Stock { get; init; }

    /// <summary>Units that were ordered and have not come.</summary>
    public required int UnderWay { get; init; }

    /// <summary>The expected demand in units per day.</summary>
    public required double ExpectedPerDay { get; init; }

    /// <summary>How long the stock lasts; null if nothing is expected to sell.</summary>
    public double? DaysOfCover { get; init; }

    /// <summary>Units that would have sold since it ran out, as far as is known; null while in stock.</summary>
    public double? UnitsLost { get; init; }
}
