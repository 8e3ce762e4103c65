using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Sales;
using Ecom.Ledger;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Returns;

/// <summary>Reads a year of sales with their returns.</summary>
internal sealed class ReturnHistoryReader(NpgsqlDataSource database, SalesStore sales, Shop shop)
{
    private const int BatchSize = 200;

    // A return counts if its sale does, or if it names no order. Unusually large orders are left out, as in the
    // forecast. Sales and returns meet in a window, because the planner cannot estimate a join of the two views.
    private const string Histories = $"""
        select product_id, group_id, category, history.*
        from unnest(@productIds) as wanted (product_id)
        left join products using (product_id)
        cross join lateral (
            with moves as (
                select order_id, day, units::bigint as sold, 0 as back, 0 as stated, null::boolean as restocked
                from demand_lines where product_id = wanted.product_id and day between @from and @origin
                union all
                select order_id, (returned_at at time zone @zone)::date, 0, units, stated_units, restocked
                from returned_goods
                where product_id = wanted.product_id and returned_at >= @from::timestamp at time zone @zone
                  and returned_at < (@origin::date + 1)::timestamp at time zone @zone
            ), matched as (
                select *, min(day) filter (where sold > 0) over same as sold_on,
                       nullif(sum(sold) over same, 0) as order_sold, nullif(sum(back) over same, 0) as order_back
                from moves
                where not exists (select from cancelled_orders where order_id = moves.order_id offset 0)
                window same as (partition by order_id)
            ), counted as (
                select *, back * least(1, order_sold / order_back) as returned from matched
                where order_sold > 0 or starts_with(order_id, '{OrderFacts.RefundPrefix}')
            ), daily as (
                select case when sold > 0 then least(@origin::date - day, @MaxDelay)
                            when sold_on is null then -1
                            else greatest(day - sold_on, 0) end as days,
                       sum(sold)::float8 as sold, sum(returned)::float8 as returned,
                       coalesce(sum(returned) filter (where restocked is not false), 0)::float8 as resaleable,
                       sum(returned) filter (where restocked is null) as assumed
                from counted
                where coalesce(order_sold, order_back) <= {SalesStore.OutlierFactor} * (
                    select case when count(*) < {SalesStore.MinOrders} then @usualUnits
                                else percentile_disc({SalesStore.UsualShare}) within group (order by sold) end
                    from counted where sold > 0)
                group by 1
            )
            select array_agg(days) as days, array_agg(sold) as sold, array_agg(returned) as returned,
                   array_agg(resaleable) as resaleable, sum(assumed)::float8 as assumed,
                   (select round(sum(stated) - least(sum(returned), sum(sold)))::float8 from counted) as excess
            from daily) as history
        """;

    /// <summary>Returns a value that changes with the refunds and with each finished forecast run.</summary>
    public Task<(long Changes, long? LastRun)> ReadVersionAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select changes, (select max(run_id) from forecast_runs where state = 'succeeded') from return_state
            """;

        return database.QuerySingleAsync<(long, long?)>(Sql, null, cancellation);
    }

    /// <summary>Returns the history of every known product, or nothing if the shop has no returns.</summary>
    public async Task<List<ReturnHistory>> ReadAsync(DateOnly origin, CancellationToken cancellation)
    {
        const string Products = """
            select product_id from (select product_id from products union select product_id from forecasts) as known
            where exists (select from return_lines)
            """;

        var all = await database.QueryAsync<string>(Products, null, cancellation);
        var from = origin.AddDays(1 - ReturnModel.HistoryDays);
        var usualUnits = all.Count > 0 ? await sales.ReadUsualUnitsAsync(from, origin, cancellation) : 0;
        var histories = new List<ReturnHistory>();
        foreach (var productIds in all.Chunk(BatchSize))
        {
            var arguments = new { productIds, from, origin, usualUnits, ReturnModel.MaxDelay, zone = shop.TimeZone.Id };
            var rows = await database.QueryAsync<HistoryRow>(Histories, arguments, cancellation);
            histories.AddRange(rows.Select(row => row.ToHistory()));
        }

        return histories;
    }

    private sealed record HistoryRow
    {
        public required string ProductId { get; init; }

        public string? GroupId { get; init; }

        public string? Category { get; init; }

        /// <summary>The age of the sales and the delay of the returns at each position, or -1 if unknown.</summary>
        public int[]? Days { get; init; }

        public double[] Sold { get; init; } = [];

        public double[] Returned { get; init; } = [];

        public double[] Resaleable { get; init; } = [];

        public double Assumed { get; init; }

        public double Excess { get; init; }

        public ReturnHistory ToHistory()
        {
            var history = new ReturnHistory(ProductId, GroupId, Category) { Excess = Excess, Assumed = Assumed };
            foreach (var (at, days) in (Days ?? []).Index())
            {
                history.AddSales(Math.Max(0, days), Sold[at]);
                history.AddReturns(days < 0 ? null : days, Returned[at], Resaleable[at]);
            }

            return history;
        }
    }
}
