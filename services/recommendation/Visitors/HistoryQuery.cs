using Dapper;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Visitors;

/// <summary>Reads visitors' products, searches and purchases.</summary>
internal static class HistoryQuery
{
    private const string IsLiked = $"not {VisitorStore.IsDisliked} and last_at > '-infinity'";

    private const string Objects = """
        (select not granted from profiling_consents where visitor like 'c:%' and customer_id = substr(visitor, 3))
        """;

    // Pages often add the parent to the cart, and the order then names the variant.
    private const string IsInCart = """
        in_cart and cart_at > @seenSince and not exists (
            select from visitor_products later
            where later.visitor = visitor_products.visitor and later.cart_at > visitor_products.cart_at
              and later.bought and not later.in_cart and group_of(later.product_id) = visitor_products.product_id)
        """;

    /// <summary>
    /// Returns the statements for <see cref="ReadAsync"/>. The sequence number is taken first, and each statement sees
    /// all committed data. A reader with a higher number has therefore seen at least as much.
    /// </summary>
    /// <param name="visitors">An SQL expression for the array of visitors.</param>
    public static string Create(string visitors) => $$"""
        select nextval('tickets');
        with wanted as materialized (
            select {{visitors}} as visitors
        ), histories as (
            select visitor,
                   array_agg(product_id order by last_at desc, product_id) filter (where {{IsLiked}}) as products,
                   array_agg(
                       case when bought then {{(int)Interest.Bought}}
                            when rating is not null then {{(int)Interest.Rated}}
                            when cart_at is not null then {{(int)Interest.Carted}}
                            when wished then {{(int)Interest.Wished}}
                            else {{(int)Interest.Seen}} end
                       order by last_at desc, product_id) filter (where {{IsLiked}}) as interests,
                   array_agg(last_at order by last_at desc, product_id) filter (where {{IsLiked}}) as times,
                   array_agg(product_id order by viewed_at desc, product_id)
                       filter (where {{IsLiked}} and viewed_at is not null) as viewed,
                   array_agg(product_id) filter (where bought) as bought,
                   array_agg(product_id) filter (where {{VisitorStore.IsDisliked}}) as hidden,
                   array_agg(product_id) filter (where {{IsInCart}}) as carried
            from visitor_products
            where visitor = any((select visitors from wanted)::text[])
            group by visitor
        ), segments as (
            select visitor, segment from visitor_segments where visitor = any((select visitors from wanted)::text[])
        ), searchers as (
            select distinct visitor, true as has_searched from visitor_searches
            where visitor = any((select visitors from wanted)::text[])
        )
        select visitor,
               case when {{Objects}} then '{}' else coalesce(products, '{}') end as products,
               coalesce(interests, '{}') as interests,
               coalesce(times[:20], '{}') as times,
               coalesce(viewed[:500], '{}') as viewed,
               coalesce(bought, '{}') as bought,
               coalesce(hidden, '{}') as hidden,
               coalesce(carried, '{}') as carried,
               coalesce(segment, 0) as segment,
               has_searched is true and {{Objects}} is not true as has_searched
        from histories full join segments using (visitor) full join searchers using (visitor)
        order by visitor
        """;

    public static async Task<VisitorHistories> ReadAsync(
        NpgsqlDataSource database, string sql, object parameters, CancellationToken cancellation)
    {
        const string Searches = """
            select s.* from unnest(@searchers) as searcher, lateral (
                select visitor, text, is_category, at from visitor_searches
                where visitor = searcher order by at desc limit 20) s
            order by at desc, text
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        long sequence;
        List<VisitorHistory> histories;
        await using (var results = await connection.QueryMultipleAsync(sql, parameters, cancellation))
        {
            sequence = await results.ReadSingleAsync<long>();
            histories = (await results.ReadAsync<VisitorHistory>()).AsList();
        }

        string[] searchers = [.. histories.Where(one => one.HasSearched).Select(one => one.Visitor)];
        var searches = (searchers is []
                ? []
                : await connection.QueryAsync<SearchRow>(Searches, new { searchers }, cancellation))
            .ToLookup(search => search.Visitor);
        var purchases = await PurchaseStore.ReadAsync(
            connection,
            [.. histories.Where(one => one is { Bought: not [], Products: not [] }).Select(one => one.Visitor)],
            cancellation);
        return new VisitorHistories(sequence, histories.ConvertAll(one =>
            one with { Searches = searches[one.Visitor], Purchases = purchases[one.Visitor] }));
    }
}
