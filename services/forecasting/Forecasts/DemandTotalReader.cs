using Dapper;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Sums product forecasts into the expected demand of categories, days and the entire shop.</summary>
internal sealed class DemandTotalReader(
    NpgsqlDataSource database, ShopEstimateStore estimates, Shop shop, TimeProvider clock)
{
    // The width of an 80 % interval, in standard deviations.
    private const string Width = "2.5631";

    private const string Sold = """
        day between @from and @to and not exists (select from cancelled_orders c where c.order_id = line.order_id)
        """;

    // Past sales at the prices that forecasts use. The first known price also applies to earlier days.
    private static readonly string _valued = $"""
        with sold as (
            select product_id, day, sum(units) as units, max(placed_at) as last_at
            from demand_lines as line where {Sold}
            group by product_id, day
        ), recent as materialized (
            select * from promotions where last_day >= @from and first_day <= @to
        ), valued as (
            select product_id, sum(units * (1 - coalesce(promoted.discount, 0)) * coalesce(
                (select price from price_changes
                 where product_id = sold.product_id and changed_at <= last_at order by changed_at desc limit 1),
                (select price from price_changes
                 where product_id = sold.product_id and price is not null order by changed_at limit 1),
                price,
                {PriceStore.SelectPaidPrice("sold")})) as revenue
            from sold
            left join products using (product_id)
            left join lateral (
                select discount from recent as promotions
                where day between first_day and last_day and {PromotionStore.Covers}
                limit 1) as promoted on true
            group by product_id
        )
        """;

    // Four weeks of the products that are on sale, day by day.
    private string Chosen => $"""
        from forecasts
        left join products using (product_id)
        cross join lateral (
            select coalesce(price, {PriceStore.SelectPaidPrice("forecasts")}) as unit_price,
                   {shop.SelectTaxFactor("forecasts")} as tax_factor
            offset 0) as priced
        cross join lateral unnest(point[:28], price_ratios[:28], low80[:28], high80[:28])
            with ordinality as days (units, ratio, low, high, number)
        where {StockStore.OnSale}
          and (@category::text is null or {StockStore.InCategory})
        """;

    /// <summary>The supported groupings.</summary>
    public static IReadOnlyList<string> Groups { get; } = ["shop", "category", "day"];

    /// <summary>
    /// Returns the totals for the next four weeks, largest first, or in date order when grouped by day.
    /// </summary>
    /// <param name="by">One of <see cref="Groups"/>.</param>
    /// <param name="category">The category to filter by, including subcategories, or null for all.</param>
    /// <param name="skip">The number of rows to skip.</param>
    /// <param name="count">The maximum number of rows.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<DemandTotal>> ReadAsync(
        string by, string? category, int skip, int count, CancellationToken cancellation)
    {
        var (key, order) = by switch
        {
            "category" => ("coalesce(category, '')", "units desc, 1"),
            "day" => ("day::text", "1"),
            _ => ("'shop'", "1"),
        };
        var isWholeShop = by != "category" && category is null;
        var factor = isWholeShop ? (await estimates.ReadTotalAsync(cancellation)).GetFactor(0) : 1;
        var sql = $"""
            with parts as (
                select product_id, category, {(by == "day" ? "origin + number::int" : "null::date")} as day,
                       sum(units) as units, sum(units * coalesce(ratio, 1)) * min(unit_price)
                           * {DiscountQuery.PaidShare} as revenue,
                       min(tax_factor) as tax_factor,
                       {(by == "day" ? "sum(high - low)" : "min(total_high80 - total_low80)")} / {Width} as deviation
                {Chosen}
                group by 1, 2, 3
            )
            select {key} as "group", count(*)::int as products, sum(units) as units, sum(revenue)::float8 as revenue,
                   count(*) filter (where revenue is null)::int as products_without_price,
                   coalesce(sum(deviation), 0) as deviations, coalesce(sum(deviation * deviation), 0) as squares,
                   sum(revenue / tax_factor)::float8 as net_revenue
            from parts
            group by 1
            order by {order}
            offset @skip limit @count;
            select {(isWholeShop ? "shop_correlation" : "category_correlation")}
            from forecast_runs where state = 'succeeded' order by run_id desc limit 1;
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var results = await connection.QueryMultipleAsync(
            sql, new { category, skip, count, now = clock.GetUtcNow() }, cancellation);
        var rows = (await results.ReadAsync<Sums>()).AsList();

        var correlation = await results.ReadSingleOrDefaultAsync<double?>();
        return [.. rows.Select(row => row.ToTotal(correlation, factor))];
    }

    /// <summary>Values the units sold in the last four complete weeks as a forecast would have valued them.</summary>
    public async Task<RevenueBaseline> ReadBaselineAsync(CancellationToken cancellation)
    {
        var sql = $"{_valued} select (coalesce(sum(revenue), 0) * {DiscountQuery.PaidShare})::bigint from valued";
        var today = shop.GetDay(clock.GetUtcNow());
        var (from, to) = (today.AddDays(-28), today.AddDays(-1));
        return new RevenueBaseline(
            from, to, await database.ExecuteScalarAsync<long>(sql, new { from, to }, cancellation));
    }

    private sealed record Sums(
        string Group,
        int Products,
        double Units,
        double? Revenue,
        int ProductsWithoutPrice,
        double Deviations,
        double Squares,
        double? NetRevenue)
    {
        public DemandTotal ToTotal(double? correlation, double factor)
        {
            var total = ErrorCorrelation.ComputeTotal(Units, Deviations, Squares, correlation).Times(factor);
            return new DemandTotal(
                Group,
                Products,
                total.Expected,
                total.Low80,
                total.High80,
                total.Low95,
                total.High95,
                Revenue is { } revenue ? (long)Math.Round(factor * revenue) : null,
                ProductsWithoutPrice,
                NetRevenue is { } net ? (long)Math.Round(factor * net) : null)
            {
                OtherShare = 1 - (1 / factor),
            };
        }
    }
}

/// <summary>Recent sales at the prices that forecasts use.</summary>
/// <param name="From">The first day.</param>
/// <param name="To">The last day, which is yesterday.</param>
/// <param name="Revenue">
/// The units sold times each day's catalogue price, or else the price last paid, less entered promotions and the
/// usual discounts. It is in minor units of the base currency.
/// </param>
internal sealed record RevenueBaseline(DateOnly From, DateOnly To, long Revenue);
