using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Visitors;

/// <summary>Deletes old searches and refunds.</summary>
internal sealed class ActivityStore(NpgsqlDataSource database)
{
    private const int BatchSize = 5_000;

    public async Task PruneAsync(DateTimeOffset searchedBefore, CancellationToken cancellation)
    {
        const string Sql = """
            delete from visitor_searches
            where ctid = any(array(
                select ctid from visitor_searches where at < @searchedBefore order by at limit @BatchSize));
            delete from refunds
            where ctid = any(array(
                select ctid from refunds where recorded_at < now() - make_interval(days => @RetentionDays)
                order by recorded_at limit @BatchSize))
            """;

        int deleted;
        do
        {
            deleted = await database.ExecuteAsync(
                Sql, new { searchedBefore, OrderStore.RetentionDays, BatchSize }, cancellation);
        }
        while (deleted >= BatchSize);
    }
}
