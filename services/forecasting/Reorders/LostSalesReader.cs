using Ecom.Forecasting.Sales;
using Ecom.Hosting.Http;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Reorders;

/// <summary>Estimates the sales that stock-outs cost, from the same demand as stock health.</summary>
internal sealed class LostSalesReader(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    private const int MaxProducts = 10;

    // A product that still sells is not sold out, so a stock-out starts after its last order.
    private string Sql => $"""
        with gaps as materialized (
            select product_id, name, price, least(back_at, available_until, @to, @now) as ends_at,
                   greatest(out_at, available_from, @from, (
                       select max(placed_at) from order_lines
                       where order_lines.product_id = products.product_id
                         and day between out_at::date - 1 and coalesce(back_at, @now)::date + 1
                         and placed_at < coalesce(back_at, @now))) as starts_at
            from stock_outs
            join products using (product_id)
            where out_at < @to and coalesce(back_at, @now) > @from and (active or back_at is not null)
                and not (backorders_allowed and back_at is null)
        ), priced as (
            select product_id, name, extract(epoch from ends_at - starts_at)::float8 / 86400 as days,
                   {StockHealthStore.ExpectedPerDay} as per_day,
                   coalesce((
                       select price from price_changes
                       where product_id = gaps.product_id and changed_at <= starts_at
                       order by changed_at desc limit 1), price, expected_price)
                       * {DiscountQuery.PaidShare} / {shop.SelectTaxFactor("gaps")} as price
            from gaps
            left join forecasts using (product_id)
            where starts_at < ends_at
        )
        select product_id, name, sum(days) as days, sum(days * per_day) as units,
               float8smaller(sum(days * per_day * price), 9e18)::bigint as amount
        from priced
        group by product_id, name
        order by amount desc nulls last, product_id
        """;

    public async Task<LostSales> ReadAsync(TimeRange range, CancellationToken cancellation)
    {
        const string Known = "select exists (select from products where told_stock is not null)";

        var (from, to) = range.GetBounds();
        var all = await database.QueryAsync<LostProduct>(Sql, new { from, to, now = clock.GetUtcNow() }, cancellation);
        var estimated = all.FindAll(product => product.Amount is not null);
        var isKnown = all.Count > 0
            ? estimated.Count > 0
            : await database.ExecuteScalarAsync<bool>(Known, null, cancellation);
        return new LostSales(
            isKnown ? (long?)estimated.Sum(product => (double?)product.Amount) : null,
            estimated.Count,
            all.Count - estimated.Count,
            [.. estimated.Take(MaxProducts)]);
    }
}

/// <summary>The sales that stock-outs cost in a period.</summary>
/// <param name="Amount">The total in minor units of the base currency, or null if it cannot be estimated.</param>
/// <param name="Products">The number of sold-out products in the total.</param>
/// <param name="NotEstimated">The number of sold-out products that have no forecast or no price.</param>
/// <param name="Largest">The ten products that lost the most.</param>
internal sealed record LostSales(long? Amount, int Products, int NotEstimated, IReadOnlyList<LostProduct> Largest);

/// <summary>The sales that one product lost.</summary>
/// <param name="ProductId">The product id.</param>
/// <param name="Name">The product name.</param>
/// <param name="Days">The number of days for which it was sold out.</param>
/// <param name="Units">The expected demand of that time, in units.</param>
/// <param name="Amount">The net value of those units, in minor units of the base currency.</param>
internal sealed record LostProduct(string ProductId, string Name, double Days, double? Units, long? Amount);
