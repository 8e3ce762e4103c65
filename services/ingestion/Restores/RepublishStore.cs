using System.Text;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Ingestion.RawLog;
using Ecom.Messaging;
using Ecom.Storage.Erasure;
using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Ecom.Storage.Restores;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Ingestion.Restores;

/// <summary>Recreates messages from the log after a restore, and keeps the progress in the restore's marker.</summary>
/// <remarks>Positions are the log's transaction ids, so a page never splits the events of one message.</remarks>
internal sealed class RepublishStore(NpgsqlDataSource database, Outbox outbox, IOptions<RetentionOptions> retention)
    : IRestoreStep
{
    private const int PageSize = 2_000;
    private const string InPage = "transaction_id > @Position::text::xid8 and transaction_id <= @last::text::xid8";

    /// <summary>Selects the part of the log that the inboxes remember. Older messages could count twice.</summary>
    public Task RecoverAsync(Restore restore, CancellationToken cancellation) => restore.Connection.ExecuteAsync(
        """
        update restore_state
        set stage = 'republishing', end_position = newest.id::text::bigint,
            second_pass_position = oldest.id::text::bigint - 1,
            position = coalesce(
                (select transaction_id from events where received_at > greatest(@since, @recent) order by 1 limit 1),
                newest.id)::text::bigint - 1
        from (select transaction_id as id from events where received_at > @since order by 1 limit 1) oldest,
            (select transaction_id as id from events where received_at > @since order by 1 desc limit 1) newest
        """,
        new
        {
            since = restore.BackupAt.AddDays(-retention.Value.InboxDays),
            recent = restore.BackupAt - Restore.MaxMessageAge,
        },
        cancellation,
        timeoutSeconds: 0);

    /// <summary>Returns null if nothing is left to republish.</summary>
    public Task<RepublishProgress?> FindAsync(CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<RepublishProgress>(
            """
            select backup_at, position, end_position, second_pass_position is null as is_second_pass
            from restore_state where stage = 'republishing'
            """,
            null,
            cancellation);

    /// <summary>Lists the messages of the next page, and returns the position of its end.</summary>
    public async Task<(LoggedMessage[] Messages, long Last)> ReadAsync(
        RepublishProgress progress, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var ends = await connection.QueryLogAsync<long>(
            """
            select transaction_id::text::bigint from events where transaction_id > @Position::text::xid8
            order by events.transaction_id offset @PageSize limit 1
            """,
            new { progress.Position, PageSize },
            cancellation);
        var last = ends.Append(progress.EndPosition).Min();
        var rows = await connection.QueryLogAsync<(Guid Id, string Kind, DateTime At)>(
            BuildQuery("received_at", "is not null"), new { progress.Position, last }, cancellation);
        var messages = rows.DistinctBy(row => row.Id)
            .Select(row => new LoggedMessage(row.Id, LogBody.GetMessageType(row.Kind), row.At));
        return ([.. messages], last);
    }

    /// <summary>Adds some of a page's messages to the outbox, unless another replica has passed the page.</summary>
    public async Task PublishAsync(RepublishProgress progress, long last, Guid[] ids, CancellationToken cancellation)
    {
        const string Advance = """
            update restore_state
            set position = case when @last < end_position or @IsSecondPass then @last else second_pass_position end,
                second_pass_position = case when @last < end_position then second_pass_position end,
                stage = case when @last = end_position and @IsSecondPass then 'done' else stage end
            where stage = 'republishing' and position = @Position and (second_pass_position is null) = @IsSecondPass
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);
        var page = new { progress.Position, progress.IsSecondPass, last };
        if (await connection.ExecuteAsync(Advance, page, cancellation) == 1)
        {
            var rows = await connection.QueryLogAsync<(Guid Id, string Kind, string Body)>(
                BuildQuery("sent.body", "= any(@ids)"), new { progress.Position, last, ids }, cancellation);
            var messages = rows
                .GroupBy(
                    row => (row.Id, Type: LogBody.GetMessageType(row.Kind)),
                    row => LogBody.ToPublished(row.Kind, row.Body))
                .Select(bodies => ToMessage(bodies.Key.Id, bodies.Key.Type, bodies));
            await outbox.AddAsync(connection, [.. messages], cancellation);
            await connection.CommitAsync(cancellation);
        }
    }

    // Events of one message share its id. An identity link found in an event is a separate message.
    private static string BuildQuery(string column, string idCondition) => $"""
        select sent.id, sent.kind, {column}
        from events, lateral (
            values (bus_message_id, kind, body), (link_message_id, '{nameof(CustomerIdentified)}', link_body))
            as sent (id, kind, body)
        where {InPage} and sent.id {idCondition}
        order by transaction_id, position
        """;

    private static OutboxMessage ToMessage(Guid id, Type type, IEnumerable<string> bodies) =>
        new(id, type, Encoding.UTF8.GetBytes(type.Name switch
        {
            nameof(InteractionsRecorded) => $$"""{"interactions":[{{string.Join(',', bodies)}}]}""",
            nameof(CustomEventsRecorded) => $$"""{"events":[{{string.Join(',', bodies)}}]}""",
            _ => bodies.First(),
        }));
}

internal sealed record RepublishProgress
{
    public required DateTimeOffset BackupAt { get; init; }

    public required long Position { get; init; }

    public required long EndPosition { get; init; }

    /// <summary>The second pass sends behaviour, and the first everything else.</summary>
    public bool IsSecondPass { get; init; }
}

internal sealed record LoggedMessage(Guid Id, Type Type, DateTimeOffset ReceivedAt)
{
    public bool IsBehaviour => Type == typeof(InteractionsRecorded) || Type == typeof(CustomEventsRecorded);
}
