using System.Collections.Concurrent;
using Dapper;
using Ecom.Storage.Postgres;
using MassTransit;
using Npgsql;

namespace Ecom.Messaging;

/// <summary>Marks a message as processed. The row is written in the same transaction as the message's effect.</summary>
/// <param name="Endpoint">The consumer, as <see cref="QueueNames.GetConsumer"/> names it.</param>
/// <param name="MessageId">Id of the message.</param>
public sealed record InboxEntry(string Endpoint, Guid MessageId)
{
    private static readonly ConcurrentDictionary<(Uri Queue, Type Message), string> _names = [];

    /// <summary>Creates the entry for the message being consumed.</summary>
    /// <exception cref="UnusableMessageException">The message carries no id, so it could not be distinguished from its
    /// own redelivery.</exception>
    public static InboxEntry From<T>(ConsumeContext<T> context)
        where T : class =>
        From(context, context.MessageId ?? throw new UnusableMessageException("The message has no message id."));

    /// <summary>Creates the entry for a message that is deduplicated by an id from its content.</summary>
    public static InboxEntry From<T>(ConsumeContext<T> context, Guid id)
        where T : class => new(
        _names.GetOrAdd(
            (context.ReceiveContext.InputAddress, typeof(T)),
            key => QueueNames.GetConsumer(QueueNames.GetService(key.Queue.Segments[^1]), key.Message.Name)),
        id);

    /// <summary>
    /// Records the message in the connection's open transaction. A concurrent delivery of the same message blocks here
    /// until that transaction ends.
    /// </summary>
    /// <returns>
    /// False if the message was already processed. The caller should then acknowledge it without changing anything.
    /// </returns>
    public async Task<bool> TryRecordAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        const string Sql = """
            insert into inbox (endpoint, message_id)
            values (@Endpoint, @MessageId)
            on conflict do nothing
            """;

        try
        {
            var rows = await connection.ExecuteAsync(Sql, this, cancellation);
            return rows == 1 || InboxSwitch.IsOff;
        }
        catch (PostgresException error) when (PostgresFailure.IsReadOnly(error))
        {
            // A session keeps the read-only setting it started with, so the retry needs a new one.
            NpgsqlConnection.ClearPool(connection);
            throw;
        }
    }

    /// <summary>Records many messages in the connection's open transaction.</summary>
    /// <returns>The distinct entries that have not been processed before.</returns>
    public static async Task<IReadOnlySet<InboxEntry>> RecordAsync(
        NpgsqlConnection connection, IEnumerable<InboxEntry> entries, CancellationToken cancellation)
    {
        // Rows are always inserted in the same order, so that two replicas with the same messages cannot deadlock.
        const string Sql = """
            insert into inbox (endpoint, message_id)
            select endpoint, message_id from unnest(@Endpoints, @Ids) as entry (endpoint, message_id)
            order by endpoint, message_id
            on conflict do nothing
            returning endpoint, message_id
            """;

        var given = entries.AsList();
        var added = await connection.QueryAsync<(string Endpoint, Guid MessageId)>(
            Sql,
            new
            {
                Endpoints = given.Select(entry => entry.Endpoint).ToArray(),
                Ids = given.Select(entry => entry.MessageId).ToArray(),
            },
            cancellation);
        return InboxSwitch.IsOff
            ? given.ToHashSet()
            : added.Select(row => new InboxEntry(row.Endpoint, row.MessageId)).ToHashSet();
    }
}
