using Ecom.Recommendation.Responses;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Recommendation.Outcomes;

/// <summary>Looks up a served response by its id.</summary>
internal sealed class ResponseReader(
    NpgsqlDataSource database, IOptions<RecommendationOptions> options, TimeProvider clock)
{
    /// <summary>Returns null if the id does not have the format of this service.</summary>
    public async Task<PastResponse?> FindAsync(string recommendationId, CancellationToken cancellation)
    {
        const string Sql = """
            select (select name from experiments where number = @Experiment),
                (select body -> 'arms' -> @Arm ->> 'name' from experiments where number = @Experiment),
                array(
                    select product_id from answer_touches where answer_id = @recommendationId
                    order by first_at, product_id limit 100)
            """;

        if (ResponseId.TryRead(recommendationId) is not { } id)
        {
            return null;
        }

        var (experiment, arm, clicked) = await database.QuerySingleAsync<(string?, string?, string[])>(
            Sql, new { recommendationId, id.Experiment, id.Arm }, cancellation);
        var oldest = clock.GetUtcNow() - options.Value.AttributionWindow - OutcomeRetentionStore.Redelivery;
        return new PastResponse(
            id.ServedAt,
            id.Placement,
            id.ModelVersion == 0 ? null : id.ModelVersion,
            experiment,
            arm,
            clicked,
            clicked is [] && id.ServedAt < oldest);
    }
}

/// <summary>A list of recommendations that was served.</summary>
/// <param name="ServedAt">When it was served.</param>
/// <param name="Placement">The name of the placement.</param>
/// <param name="ModelVersion">The model version. Null for rankings, mailings and lists made without a model.</param>
/// <param name="Experiment">The name of the experiment, or null if there was none.</param>
/// <param name="Arm">The visitor's arm of the experiment.</param>
/// <param name="ProductIds">The products that the visitor clicked or added to the cart.</param>
/// <param name="Expired">Whether the list is so old that its clicks are no longer stored.</param>
internal sealed record PastResponse(
    DateTimeOffset ServedAt,
    string Placement,
    int? ModelVersion,
    string? Experiment,
    string? Arm,
    IReadOnlyList<string> ProductIds,
    bool Expired);
