using Ecom.Recommendation.Lists;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Recommendation.Storage;

/// <summary>Counts of table <c>product_days</c>, read as rankings.</summary>
internal sealed class PopularityStore(NpgsqlDataSource database)
{
    /// <summary>One more than RecommendationOptions.PopularDays may be: no setting brings older days back.</summary>
    public const int DaysKept = 366;

    // An order says more than a cart, a cart more than a view.
    private const string Weight = "20 * orders + 5 * carts + views";

    // The days as they were counted, and what was cancelled since.
    private const string Counted = """
        counted as (
            select product_id, day, orders, carts, views from product_days
            union all
            select product_id, coalesce(day, (recorded_at at time zone 'utc')::date), -1, 0, 0
            from bought_orders cross join unnest(products) as product_id
            where cancelled
        )
        """;

    private const int RowsAtOnce = 5_000;

    /// <summary>
    /// The products with most weight in the days before the newest event; products without events come last.
    /// </summary>
    public async Task<IReadOnlyList<ListItem>> ReadPopularAsync(int days, int count, CancellationToken cancellation)
    {
        const string Sql = $"""
            with {Counted}, wanted as (
                select product_id, sum({Weight})::float4 as score
                from counted
                where day > (select max(day) from product_days) - @days
                group by product_id
                having sum({Weight}) > 0
            ),
            best as (
                select product_id, score
                from wanted
                join products using (product_id)
                where active
                order by score desc, product_id
                limit @count
            )
            select product_id, score from best
            union all
            (select product_id, 0
             from products
             where active and product_id not in (select product_id from wanted)
             order by product_id
             limit @count - (select count(*) from best))
            order by score desc, product_id
            """;

        return await ReadAsync(Sql, new { days, count }, cancellation);
    }

    /// <summary>
    /// The products whose last seven days most exceed what the three weeks before let expect, in standard deviations of
    /// a Poisson count, from one on. As much more as the whole shop is wanted is expected of each product; where
    /// nothing was wanted before, nothing is usual, and no product exceeds it.
    /// </summary>
    public async Task<IReadOnlyList<ListItem>> ReadTrendingAsync(int count, CancellationToken cancellation)
    {
        const string Sql = $"""
            with {Counted}, newest as (select max(day) as day from product_days),
            weeks as (
                select product_id,
                       coalesce(sum({Weight}) filter (where d.day > newest.day - 7), 0) as recent,
                       coalesce(sum({Weight}) filter (where d.day <= newest.day - 7), 0) / 3.0 as before
                from counted d
                cross join newest
                where d.day > newest.day - 28
                group by product_id
                having (select true from products p where p.product_id = d.product_id)
                    or not exists (select from products)
            ),
            shop as (select sum(recent) / nullif(sum(before), 0) as growth from weeks),
            expected as (select product_id, recent, before * growth as usual from weeks cross join shop)
            select product_id, ((recent - usual) / sqrt(usual + 20))::float4 as score
            from expected
            where recent - usual >= sqrt(usual + 20)
            order by score desc, product_id
            limit @count
            """;

        return await ReadAsync(Sql, new { count }, cancellation);
    }

    /// <summary>Deletes days that no ranking can reach any more, some thousand rows at most.</summary>
    public async Task<int> PruneAsync(CancellationToken cancellation)
    {
        const string Sql = """
            delete from product_days
            where ctid = any(array(
                select ctid from product_days
                where day < (select max(day) from product_days) - @DaysKept
                order by day
                limit @RowsAtOnce))
            """;

        return await database.ExecuteAsync(Sql, new { DaysKept, RowsAtOnce }, cancellation);
    }

    private async Task<IReadOnlyList<ListItem>> ReadAsync(string sql, object parameters, CancellationToken cancellation)
    {
        var rows = await database.QueryAsync<Row>(sql, parameters, cancellation);
        return [.. rows.Select(row => new ListItem(row.ProductId, row.Score))];
    }

    private sealed record Row
    {
        public required string ProductId { get; init; }

        public required float Score { get; init; }
    }
}
