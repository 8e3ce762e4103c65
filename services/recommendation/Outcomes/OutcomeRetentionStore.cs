using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Recommendation.Outcomes;

/// <summary>Deletes expired outcome data in batches.</summary>
internal sealed class OutcomeRetentionStore(
    NpgsqlDataSource database, IOptions<RecommendationOptions> options, TimeProvider clock)
{
    /// <summary>How long after its attribution window a redelivered event is still recognised as a duplicate.</summary>
    public static readonly TimeSpan Redelivery = TimeSpan.FromDays(7);

    private const int BatchSize = 5_000;

    public async Task PruneAsync(CancellationToken cancellation)
    {
        const string Metrics = """
            delete from answer_hours where hour < @before;
            delete from control_group_orders where at < @before;
            delete from measurements where to_at < @before;
            """;

        var now = clock.GetUtcNow();
        var outcomes = now - options.Value.AttributionWindow - Redelivery;
        var metrics = now - TimeSpan.FromDays(options.Value.MetricDays);
        await DeleteAsync("outcome_events", "counted and recorded_at < @before", outcomes, cancellation);
        await DeleteAsync("answer_touches", "first_at < @before", outcomes, cancellation);
        await DeleteAsync("shown_products", "day < @before", metrics, cancellation);
        await database.ExecuteAsync(Metrics, new { before = metrics }, cancellation);
    }

    private async Task DeleteAsync(string table, string isOld, DateTimeOffset before, CancellationToken cancellation)
    {
        var batch = $"select ctid from {table} where {isOld} limit @BatchSize";
        var sql = $"delete from {table} where ctid = any(array({batch}))";
        await using var connection = await database.OpenConnectionAsync(cancellation);
        while (await connection.ExecuteAsync(sql, new { before, BatchSize }, cancellation) == BatchSize)
        {
        }
    }
}
