using Dapper;
using Ecom.Messaging;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Lists.Popular;

/// <summary>
/// Stores each customer's segment in the tables <c>segments</c> and <c>visitor_segments</c>, and ranks products per
/// segment.
/// </summary>
internal sealed class SegmentStore(NpgsqlDataSource database, ErasedIds erased)
{
    // A list must not reveal what one or two people bought.
    private const int MinCustomers = 3;

    // Numbers new segments, records the visitors' segments and returns the visitors whose segment changed.
    private const string Assign = """
        insert into segments (name)
        select distinct name from unnest(@Names) as given (name)
        where name is not null and not exists (select from segments known where known.name = given.name)
        on conflict (name) do nothing;
        with before as (
            select visitor, segment from visitor_segments where visitor = any(@Visitors)
        ),
        assigned as (
            insert into visitor_segments (visitor, segment, changed_at)
            select given.visitor, segments.number, @at
            from unnest(@Visitors, @Names) as given (visitor, name)
            left join segments on segments.name = given.name
            order by given.visitor
            on conflict (visitor) do update set segment = excluded.segment, changed_at = excluded.changed_at
            where visitor_segments.changed_at <= excluded.changed_at
            returning visitor, segment
        )
        select visitor
        from assigned
        left join before using (visitor)
        where assigned.segment is distinct from before.segment
        """;

    /// <summary>Records the segments of customers. The newest assignment wins.</summary>
    /// <param name="message">The message that reported them.</param>
    /// <param name="segments">The segment by customer ID, where null means none.</param>
    /// <param name="at">The time of the assignment.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <returns>
    /// The visitors whose segment changed. For a redelivered message, all visitors are returned, because the first
    /// attempt may have been interrupted later.
    /// </returns>
    public async Task<IReadOnlyCollection<string>> AssignAsync(
        InboxEntry message,
        IReadOnlyDictionary<string, string?> segments,
        DateTimeOffset at,
        CancellationToken cancellation)
    {
        var visitors = segments.ToDictionary(one => Visitor.Customer(one.Key), one => one.Value);
        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (!await message.TryRecordAsync(connection, cancellation))
        {
            return visitors.Keys;
        }

        var erasedIds = await erased.FindAsync(connection, visitors.Keys, cancellation);
        var merged = await MergeStore.FindAsync(connection, visitors.Keys, cancellation);
        var retained = visitors.Where(one => !erasedIds.Contains(one.Key) && !merged.ContainsKey(one.Key)).ToArray();
        var changed = await connection.QueryAsync<string>(
            Assign,
            new
            {
                Visitors = retained.Select(one => one.Key).ToArray(),
                Names = retained.Select(one => one.Value).ToArray(),
                at,
            },
            cancellation);
        await connection.CommitAsync(cancellation);
        return changed.AsList();
    }

    /// <summary>
    /// Returns each segment's most popular products in the days up to the newest event. As in the overall ranking, a
    /// purchase weighs more than a cart addition, which weighs more than a view.
    /// </summary>
    public async Task<IReadOnlyList<SegmentItems>> ReadPopularAsync(
        int days, int count, CancellationToken cancellation)
    {
        const string Sql = $"""
            with interests as (
                select s.segment, coalesce(p.group_id, v.product_id) as product_id,
                       max(case when v.bought then 20 when v.cart_at is not null then 5 else 1 end) as weight
                from visitor_segments s
                join visitor_products v on v.visitor = s.visitor
                left join products p on p.product_id = v.product_id
                where not {VisitorStore.IsDisliked} and s.segment <= @MaxSegments
                  and v.last_at >= (select max(day) - @days + 1 from product_days)::timestamp at time zone 'utc'
                group by 1, 2, s.visitor
            ),
            wanted as materialized (
                select segment, product_id, sum(weight)::float4 as score
                from interests
                group by segment, product_id
                having count(*) >= @MinCustomers
            ),
            ranked as (
                select wanted.*, row_number() over (partition by segment order by score desc, product_id) as place
                from wanted
                where has_active_product(product_id)
            )
            select segments.number, segments.name, ranked.product_id, ranked.score
            from ranked
            join segments on segments.number = ranked.segment
            where ranked.place <= @count
            order by segments.number, ranked.place
            """;

        var rows = await database.QueryAsync<(int Number, string Name, string ProductId, float Score)>(
            Sql, new { days, count, MinCustomers, MaxSegments = (int)byte.MaxValue }, cancellation);
        return
        [
            .. rows.GroupBy(row => (row.Number, row.Name)).Select(segment => new SegmentItems(
                (byte)segment.Key.Number,
                segment.Key.Name,
                [.. segment.Select(row => new ListItem(row.ProductId, row.Score))])),
        ];
    }
}
