using Ecom.Contracts.Models;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Ratings;

/// <summary>Stores the served rating model and reads visitors' ratings.</summary>
internal sealed class RatingStore(NpgsqlDataSource database)
{
    // Limits the work of one prediction.
    private const int MaxRatings = 200;

    /// <summary>Makes a promoted model the served one, unless a newer promotion is already stored.</summary>
    public async Task PromoteAsync(ModelPromoted promoted, CancellationToken cancellation)
    {
        const string Sql = """
            insert into rating_models (model_version, artefact_path, artefact_sha256, promoted_at)
            values (@Version, @ArtefactPath, @ArtefactSha256, @PromotedAt)
            on conflict (only_row) do update
            set model_version = excluded.model_version, artefact_path = excluded.artefact_path,
                artefact_sha256 = excluded.artefact_sha256, promoted_at = excluded.promoted_at
            where rating_models.promoted_at < excluded.promoted_at
            """;

        await database.ExecuteAsync(
            Sql,
            new { promoted.Version, promoted.ArtefactPath, promoted.ArtefactSha256, promoted.PromotedAt },
            cancellation);
    }

    /// <returns>Null if no model has been promoted yet.</returns>
    public async Task<PromotedRatings?> ReadCurrentAsync(CancellationToken cancellation)
    {
        return await database.QuerySingleOrDefaultAsync<PromotedRatings>(
            "select model_version, artefact_path, artefact_sha256 from rating_models", null, cancellation);
    }

    /// <summary>Returns a visitor's most recent ratings, oldest first.</summary>
    public async Task<IReadOnlyList<(string Product, float Rating)>> ReadRatingsAsync(
        string visitor, CancellationToken cancellation)
    {
        const string Sql = """
            select product_id, rating
            from visitor_products
            where visitor = @visitor and rating is not null
            order by rated_at desc, product_id desc
            limit @MostRatings
            """;

        var rows = await database.QueryAsync<(string, float)>(Sql, new { visitor, MostRatings = MaxRatings }, cancellation);
        rows.Reverse();
        return rows;
    }
}

/// <summary>The served rating model.</summary>
internal sealed record PromotedRatings
{
    public required int ModelVersion { get; init; }

    public required string ArtefactPath { get; init; }

    public required string ArtefactSha256 { get; init; }
}
