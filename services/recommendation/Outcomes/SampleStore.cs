using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Outcomes;

/// <summary>Stores sampled responses with all their candidates in the table <c>answer_samples</c>.</summary>
internal sealed class SampleStore(NpgsqlDataSource database, ErasedIds erased)
{
    /// <summary>How long samples are retained. Rules are simulated on the last week.</summary>
    public static readonly TimeSpan Retention = TimeSpan.FromDays(7);

    /// <summary>Stores the responses of a batch that include candidates, in the connection's transaction.</summary>
    public async Task AddAsync(
        NpgsqlConnection connection, IReadOnlyList<ServedResponse> responses, CancellationToken cancellation)
    {
        const string Sql = """
            insert into answer_samples (answer_id, served_at, placement, customer_id, anonymous_id, shown, propensities,
                                        candidates, sources, page)
            values (@AnswerId, @ServedAt, @Placement, @CustomerId, @AnonymousId, @Shown, @Propensities, @Candidates,
                    @Sources, @Page)
            """;

        var sampled = responses.Where(response => response.Candidates is not null).ToArray();
        if (sampled.Length == 0)
        {
            return;
        }

        var erasedIds = await erased.FindAsync(
            connection, sampled.SelectMany(response => response.Visitors), cancellation);
        foreach (var response in sampled.Where(response => !response.Visitors.Any(erasedIds.Contains)))
        {
            await connection.ExecuteAsync(
                Sql,
                new
                {
                    AnswerId = response.Message.RecommendationId,
                    response.Id.ServedAt,
                    response.Message.Placement,
                    response.Message.CustomerId,
                    response.AnonymousId,
                    Shown = response.Message.ProductIds.ToArray(),
                    Propensities = response.Message.Propensities?.ToArray(),
                    Candidates = response.Candidates!.ToArray(),
                    Sources = response.Sources.ToArray(),
                    Page = response.Page.ToArray(),
                },
                cancellation);
        }
    }

    /// <summary>Samples of placements, newest first, with the products that were clicked.</summary>
    /// <param name="placements">The placement names, or empty for all.</param>
    /// <param name="since">Only responses served after this time are returned.</param>
    /// <param name="limit">The maximum number of samples.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<IReadOnlyList<ResponseSample>> ReadAsync(
        IReadOnlyCollection<string> placements, DateTimeOffset since, int limit, CancellationToken cancellation)
    {
        const string Sql = """
            select answer_id, placement, customer_id is not null as is_known, shown, propensities, candidates,
                   sources, page,
                   coalesce((
                       select array_agg(product_id) from answer_touches touch
                       where touch.answer_id = answer_samples.answer_id and clicked), '{}') as clicked
            from answer_samples
            where served_at > @since and (cardinality(@Placements) = 0 or placement = any(@Placements))
            order by served_at desc
            limit @limit
            """;

        return await database.QueryAsync<ResponseSample>(
            Sql, new { Placements = placements.ToArray(), since, limit }, cancellation);
    }

    public async Task PruneAsync(DateTimeOffset before, CancellationToken cancellation)
    {
        await database.ExecuteAsync(
            "delete from answer_samples where served_at < @before", new { before }, cancellation);
    }

    /// <summary>Erases the samples of the given <see cref="Visitor"/> keys.</summary>
    public async Task EraseAsync(IReadOnlyCollection<string> visitors, CancellationToken cancellation)
    {
        const string Sql = """
            delete from answer_samples
            where customer_id = any(@customers) or anonymous_id = any(@browsers)
            """;

        var (customers, browsers) = Visitor.SplitIds(visitors);
        await database.ExecuteAsync(Sql, new { customers, browsers }, cancellation);
    }
}

/// <summary>A logged response that can be replayed with other rules.</summary>
internal sealed record ResponseSample
{
    public required string AnswerId { get; init; }

    public required string Placement { get; init; }

    /// <summary>Whether it was for a known customer.</summary>
    public required bool IsKnown { get; init; }

    public required string[] Shown { get; init; }

    /// <summary>The propensity of each product shown, or null if there was no exploration.</summary>
    public double[]? Propensities { get; init; }

    /// <summary>All candidates as they were ranked before rules, best first.</summary>
    public required string[] Candidates { get; init; }

    /// <summary>The list that each candidate came from.</summary>
    public required string[] Sources { get; init; }

    /// <summary>The products of the page or the cart.</summary>
    public string[] Page { get; init; } = [];

    /// <summary>The products in the response that were clicked.</summary>
    public required string[] Clicked { get; init; }
}
