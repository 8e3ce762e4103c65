using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.PriceTests;

/// <summary>Reads the days of a price test and of the weeks before it.</summary>
internal sealed class TestDayReader(NpgsqlDataSource database, StockStore stock, Shop shop)
{
    // Other variants gain what the tested one loses, so they are no measure of traffic. The median price ignores single
    // customers' discounts. Days after the shop's last known order may not have been imported yet.
    private const string Sql = $"""
        with sold as (
            select day, sum(units) filter (where is_own) as units, count(*) filter (where is_own) as orders,
                   percentile_disc(0.5) within group (order by revenue::float8 / units desc) filter (where is_own)
                       as price,
                   count(*) filter (where is_other) as shop,
                   count(*) filter (where is_other and products.category = tested.category) as category
            from order_lines
            left join products using (product_id)
            left join products as tested on tested.product_id = @ProductId,
            lateral (
                select order_lines.product_id = any(@ids) as is_own,
                       order_lines.product_id <> all(@ids) and (products.group_id = tested.group_id) is not true
                           as is_other) as line
            where (day between @from and @to or day between @from::date - 364 and @to::date - 364)
              and revenue > 0 and units > 0
              and not exists (select from cancelled_orders c where c.order_id = order_lines.order_id)
            group by day
        )
        select days.day, sold.units::bigint, sold.orders, sold.price, sold.shop, sold.category,
               earlier.units::bigint as units_last_year, earlier.shop as shop_last_year,
               (select price from price_changes
                where product_id = @ProductId and changed_at < (days.day + time '12:00') at time zone @zone
                order by changed_at desc limit 1) as list_price,
               exists (
                   select from products join promotions on {PromotionStore.Covers}
                   where product_id = any(@ids) and days.day between first_day and last_day) as is_excluded
        from (select @from::date + generate_series(0, @to::date - @from::date) as day) as days
        left join sold using (day)
        left join sold as earlier on earlier.day = days.day - 364
        where days.day <= (select max(day) from order_lines)
        order by days.day
        """;

    public async Task<List<TestDay>> ReadAsync(PriceTestPlan plan, DateOnly to, CancellationToken cancellation)
    {
        var from = plan.FirstDay.AddDays(-7 * PriceTestAnalysis.HistoryWeeks);
        string[] ids = [plan.ProductId, .. plan.Variants];
        var days = await database.QueryAsync<TestDay>(
            Sql, new { plan.ProductId, ids, from, to, zone = shop.TimeZone.Id }, cancellation);
        var gaps = await stock.ReadStockOutsAsync(ids, cancellation);
        var soldOut = ids.Select(id => gaps[id].SelectMany(GetDays)).Aggregate(Enumerable.Intersect).ToHashSet();
        return days.ConvertAll(day => soldOut.Contains(day) ? day with { IsExcluded = true } : day);

        // A stock-out starts after the last sale or report of stock, and includes the day of the delivery.
        IEnumerable<TestDay> GetDays(StockOut gap)
        {
            var back = gap.Back ?? DateOnly.MaxValue;
            var last = days.FindLastIndex(day => day.Day < back && (day.Units > 0 || day.Day <= gap.InStock));
            return days.Skip(last + 1).TakeWhile(day => day.Day <= back);
        }
    }
}

/// <summary>One day's sales of a tested product and of the other products.</summary>
internal sealed record TestDay
{
    public required DateOnly Day { get; init; }

    public long Units { get; init; }

    public long Orders { get; init; }

    /// <summary>The median price paid, or null if nothing sold.</summary>
    public double? Price { get; init; }

    public long? ListPrice { get; init; }

    /// <summary>The order lines of other products.</summary>
    public long Shop { get; init; }

    /// <summary>The order lines of other products in the same category.</summary>
    public long Category { get; init; }

    public long UnitsLastYear { get; init; }

    public long ShopLastYear { get; init; }

    /// <summary>Whether the product was out of stock or in a promotion.</summary>
    public bool IsExcluded { get; init; }
}
