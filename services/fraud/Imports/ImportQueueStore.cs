using Ecom.Features;
using Ecom.Messaging;
using Ecom.Messaging.Pages;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Imports;

/// <summary>The earliest messages of an imported history.</summary>
/// <param name="Messages">The messages, ordered by event time.</param>
/// <param name="UntilMs">The time of the first payment after the page. Later events must wait for it.</param>
internal sealed record ImportPage(IReadOnlyList<ImportedMessage> Messages, long UntilMs);

/// <summary>
/// Stores the messages of an imported history, which may arrive out of order, and returns them in event-time order.
/// </summary>
/// <remarks>A message is due when its import has ended, or when it has waited a few seconds.</remarks>
internal sealed class ImportQueueStore
{
    private const int MaxBatchSize = Page.MaxItems;
    private readonly NpgsqlDataSource _database;
    private readonly FeatureSet _set;
    private readonly FraudOptions _options;
    private readonly MessageBatcher<ImportedMessage> _groups;

    public ImportQueueStore(NpgsqlDataSource database, FeatureSet set, IOptions<FraudOptions> options)
    {
        (_database, _set, _options) = (database, set, options.Value);
        _groups = new MessageBatcher<ImportedMessage>(MaxBatchSize, InsertAsync);
    }

    /// <summary>Stores a message unless it affects no features.</summary>
    /// <param name="entry">The message's queue and deduplication id.</param>
    /// <param name="content">The message.</param>
    /// <param name="cancellation">Stops waiting.</param>
    public Task AddAsync(InboxEntry entry, object content, CancellationToken cancellation)
    {
        var message = new ImportedMessage
        {
            MessageId = entry.MessageId,
            Queue = entry.Endpoint,
            Type = content.GetType().FullName!,
            Body = [],
        };
        return ImportStep.From(message, content, _set).Min(step => (long?)step.AtMs) is { } atMs
            ? _groups.WriteAsync(message with { AtMs = atMs, Body = Outbox.Serialize(content) }, cancellation)
            : Task.CompletedTask;
    }

    /// <summary>Returns the earliest messages that are due.</summary>
    public async Task<ImportPage> ReadAsync(int limit, CancellationToken cancellation)
    {
        const string Due = $"""
            with page as (
                select *, bool_and(received_at < now() - @ImportWait) over (order by at_ms, message_id, position) as old
                from (select * from imported_messages order by at_ms, message_id, position limit @limit) as earliest)
            select position, at_ms, message_id, queue, type, body from page
            where old or not {ArrivingHistoryStore.IsArriving}
            order by at_ms, message_id, position
            """;
        const string Next = """
            select at_ms from imported_messages
            where type = 'Ecom.Contracts.Payments.PaymentAttempted'
                and (at_ms, message_id, position) > (@AtMs, @MessageId, @Position)
            order by at_ms, message_id, position
            limit 1
            """;

        var due = await _database.QueryAsync<ImportedMessage>(Due, new { _options.ImportWait, limit }, cancellation);
        var next = due is [.., var last]
            ? await _database.ExecuteScalarAsync<long?>(
                Next, new { last.AtMs, last.MessageId, last.Position }, cancellation)
            : null;
        return new ImportPage(due, next ?? long.MaxValue);
    }

    /// <summary>Removes the page's completed messages, and advances the others to their next step.</summary>
    /// <param name="page">The page.</param>
    /// <param name="remaining">The page's remaining steps.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public Task AdvanceAsync(ImportPage page, IEnumerable<ImportStep> remaining, CancellationToken cancellation)
    {
        const string Sql = """
            delete from imported_messages where position = any(@done);
            update imported_messages set at_ms = (@times)[array_position(@open, position)] where position = any(@open);
            """;

        var open = remaining.GroupBy(step => step.Message.Position, step => step.AtMs).ToArray();
        var arguments = new
        {
            done = page.Messages.Select(message => message.Position).Except(open.Select(one => one.Key)).ToArray(),
            open = open.Select(one => one.Key).ToArray(),
            times = open.Select(one => one.Min()).ToArray(),
        };
        return _database.ExecuteAsync(Sql, arguments, cancellation);
    }

    /// <summary>Returns the number of queued messages.</summary>
    public Task<long> CountAsync(CancellationToken cancellation) =>
        _database.ExecuteScalarAsync<long>("select count(*) from imported_messages", null, cancellation);

    private Task InsertAsync(IReadOnlyList<ImportedMessage> group, CancellationToken cancellation)
    {
        const string Sql = """
            insert into imported_messages (at_ms, message_id, queue, type, body)
            select * from unnest(@times, @ids, @queues, @types, @bodies)
            """;

        var arguments = new
        {
            times = group.Select(message => message.AtMs).ToArray(),
            ids = group.Select(message => message.MessageId).ToArray(),
            queues = group.Select(message => message.Queue).ToArray(),
            types = group.Select(message => message.Type).ToArray(),
            bodies = group.Select(message => message.Body).ToArray(),
        };
        return _database.ExecuteAsync(Sql, arguments, cancellation);
    }
}
