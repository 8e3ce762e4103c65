using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Products;

/// <summary>Reads what events say about each product: its ratings, and when it was first seen.</summary>
internal sealed class ProductHistoryStore(NpgsqlDataSource database)
{
    /// <summary>Adds up each visitor's newest rating of each group.</summary>
    public Task<List<(string ProductId, int Count, double Sum)>> ReadRatingsAsync(CancellationToken cancellation)
    {
        // A size can belong to a colour, and the colour to a style.
        const string Sql = """
            select article, count(*)::int, sum(rating::numeric)::float8
            from (
                select distinct on (1, 2) coalesce(parent.group_id, p.group_id, v.product_id) article, visitor, rating
                from visitor_products v
                left join products p on p.product_id = v.product_id
                left join products parent on parent.product_id = p.group_id
                where rating is not null
                order by 1, 2, rated_at desc, rating) newest
            group by article
            """;

        return database.QueryAsync<(string, int, double)>(Sql, null, cancellation);
    }

    /// <summary>Returns the end of the day of each product's first view or order.</summary>
    public Task<List<(string ProductId, DateTime At)>> ReadFirstSeenAsync(CancellationToken cancellation) =>
        database.QueryAsync<(string, DateTime)>(
            "select product_id, (day + 1)::timestamp at time zone 'utc' from first_days", null, cancellation);
}
