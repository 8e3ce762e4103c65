using Ecom.Features;
using Ecom.FeatureStore.Events;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.FeatureStore.TrainingSets;

/// <summary>Computes the labels of training rows from what happened to entities after an instant.</summary>
internal sealed class TrainingLabelReader(NpgsqlDataSource database)
{
    /// <summary>Counts the known events in <c>[at, at + window)</c> of each row and sums their amounts.</summary>
    /// <param name="kind">The kind of entity that the ids refer to.</param>
    /// <param name="ids">Id of each row.</param>
    /// <param name="instants">Instant of each row.</param>
    /// <param name="events">The event kinds to include.</param>
    /// <param name="window">The length of the label window.</param>
    /// <param name="knownBefore">
    /// Events at or after this instant are treated as unknown. If it is null, all events are used.
    /// </param>
    /// <param name="cancellation">The cancellation token.</param>
    /// <returns>Count and sum for each row, in the order of the rows.</returns>
    public async Task<(long Count, long Sum)[]> ReadAsync(
        EntityKind kind,
        string[] ids,
        DateTimeOffset[] instants,
        IEnumerable<ShopEventKind> events,
        TimeSpan window,
        DateTimeOffset? knownBefore,
        CancellationToken cancellation)
    {
        var column = EventRow.GetColumn(kind);
        var sql = $"""
            select r.row, count(*) as count, coalesce(sum(e.amount), 0)::bigint as sum
            from unnest(@ids, @Instants) with ordinality as r (id, at, row)
            join shop_events e on e.{column} = r.id and e.at >= r.at and e.at < least(r.at + @window, @Known)
            where e.kind = any(@Kinds)
            group by r.row
            """;

        var found = await database.QueryAsync<(long Row, long Count, long Sum)>(
            sql,
            new
            {
                ids,
                Instants = instants.Select(instant => instant.UtcDateTime).ToArray(),
                window,
                Known = (knownBefore ?? new DateTimeOffset(9999, 1, 1, 0, 0, 0, TimeSpan.Zero)).UtcDateTime,
                Kinds = events.Select(e => e.ToString()).ToArray(),
            },
            cancellation,
            timeoutSeconds: 0);
        var labels = new (long, long)[ids.Length];
        foreach (var (row, count, sum) in found)
        {
            labels[row - 1] = (count, sum);
        }

        return labels;
    }
}
