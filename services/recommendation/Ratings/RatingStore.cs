using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Ratings;

/// <summary>Reads visitors' ratings.</summary>
internal sealed class RatingStore(NpgsqlDataSource database)
{
    // Limits the work of one prediction.
    private const int MaxRatings = 200;

    /// <summary>Returns a visitor's most recent ratings, oldest first.</summary>
    public async Task<IReadOnlyList<(string Product, float Rating)>> ReadRatingsAsync(
        string visitor, CancellationToken cancellation)
    {
        const string Sql = """
            select product_id, rating
            from visitor_products
            where visitor = @visitor and rating is not null
            order by rated_at desc, product_id desc
            limit @MaxRatings
            """;

        var rows = await database.QueryAsync<(string, float)>(Sql, new { visitor, MaxRatings }, cancellation);
        rows.Reverse();
        return rows;
    }
}
