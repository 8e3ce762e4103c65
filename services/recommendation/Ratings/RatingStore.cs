using Ecom.Contracts.Models;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Ratings;

/// <summary>Stores the served rating model and reads visitors' ratings.</summary>
internal sealed class RatingStore(NpgsqlDataSource database, CurrentRatings current)
{
    // Limits the work of one prediction.
    private const int MaxRatings = 200;

    public Task PromoteAsync(ModelPromoted model, CancellationToken cancellation) =>
        current.PromoteAsync(model.Version, model.ArtefactPath, model.ArtefactSha256, model.PromotedAt, cancellation);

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
