using System.Text;
using Ecom.Messaging;
using Ecom.Profiling.Audiences.Campaigns;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences;

/// <summary>
/// Publishes audience membership changes on the bus and, through the <c>audience_events</c> table, to webhooks.
/// </summary>
internal static class AudienceEventWriter
{
    public const string Table = "audience_events";

    private const string Entered = "audience.entered";
    private const string Left = "audience.left";

    /// <summary>The event names used by webhooks.</summary>
    public static IReadOnlyList<string> Kinds { get; } = [Entered, Left];

    /// <summary>Adds webhook events in the current transaction, unless there are no webhooks.</summary>
    /// <returns>The corresponding bus messages, with the same ids.</returns>
    public static async Task<IReadOnlyList<OutboxMessage>> AddAsync(
        NpgsqlConnection connection,
        IEnumerable<AudienceMove> moves,
        DateTimeOffset now,
        CancellationToken cancellation)
    {
        // Positions are cursors, so they must commit in order. The lock keeps others from allocating any until this
        // commits.
        const string Sql = $"""
            with held as materialized (
                select pg_advisory_xact_lock(hashtext('{Table} ' || current_schema()))
                where exists (select from webhooks)
            )
            insert into {Table} (event_id, audience_id, customer_id, kind, body, at)
            select event_id, audience_id, customer_id, kind, body, @now
            from held cross join unnest(@Ids, @Audiences, @Customers, @Kinds, @Bodies) with ordinality
                as event (event_id, audience_id, customer_id, kind, body, number)
            order by number
            """;

        var published = (await CampaignMemberStore.ExceptHeldOutAsync(connection, [.. moves], cancellation))
            .Select(move => (Move: move, Message: move.ToMessage(now)))
            .Where(one => one.Message is not null)
            .Select(one => (one.Move, Message: new OutboxMessage(Guid.CreateVersion7(now), one.Message!)))
            .ToArray();
        if (published.Length > 0)
        {
            await connection.ExecuteAsync(
                Sql,
                new
                {
                    now,
                    Ids = published.Select(one => one.Message.MessageId).ToArray(),
                    Audiences = published.Select(one => one.Move.Audience.AudienceId).ToArray(),
                    Customers = published.Select(one => one.Move.CustomerId).ToArray(),
                    Kinds = published.Select(one => one.Move.Enters ? Entered : Left).ToArray(),
                    Bodies = published.Select(one => Encoding.UTF8.GetString(one.Message.Json)).ToArray(),
                },
                cancellation);
        }

        return Array.ConvertAll(published, one => one.Message);
    }
}
