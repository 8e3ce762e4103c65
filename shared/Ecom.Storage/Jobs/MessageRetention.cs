using Ecom.Storage.Postgres;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Storage.Jobs;

/// <summary>
/// Prunes old inbox rows, failed messages that were handled long ago, leases that were never released, and old table
/// changes. The outbox cleans up after itself.
/// </summary>
/// <remarks>
/// A parked message can be replayed at any age, so its inbox row is retained in case it failed after taking effect. The
/// first run after a start prunes nothing: a service that was down for longer than the retention period first receives
/// its unacknowledged messages again, and the inbox must still recognize them. After a restore, the inbox is kept for
/// a full retention period, because old messages are sent again.
/// </remarks>
public sealed partial class MessageRetention(
    NpgsqlDataSource database,
    IOptions<RetentionOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<MessageRetention> logger)
    : LeasedJob("message-retention", TimeSpan.FromHours(1), leases, logger)
{
    private const int BatchSize = 5_000;
    private const int LeaseDays = 1;
    private static readonly TimeSpan _pause = TimeSpan.FromMilliseconds(50);
    private bool _hasRun;

    /// <summary>Prunes in batches. Each batch is a separate transaction and uses an index.</summary>
    /// <returns>The number of inbox rows deleted.</returns>
    public async Task<long> PruneAsync(CancellationToken cancellation)
    {
        const string Inbox = """
            delete from inbox
            where ctid = any(array(
                select ctid from inbox
                where received_at < @before and not exists (
                    select from parked_messages parked
                    where parked.queue = inbox.endpoint and parked.message_id = inbox.message_id::text)
                    and not exists (select from restore_state where started_at > @before)
                order by received_at
                limit @BatchSize))
            """;
        const string Handled = "delete from parked_messages where state <> 'parked' and handled_at < @before";
        const string Expired = "delete from leases where expires_at < @before";

        // A writer must never wait for a statement that waits for another writer.
        const string Sessions = """
            delete from table_changes
            where ctid = any(array(
                select ctid from table_changes where changed_at < now() - interval '1 hour' for update skip locked))
            """;

        var now = clock.GetUtcNow();
        var before = now.AddDays(-options.Value.InboxDays);
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var pruned = 0L;
        int batch;
        do
        {
            batch = await connection.ExecuteAsync(Inbox, new { before, BatchSize }, cancellation);
            pruned += batch;
            await Task.Delay(_pause, cancellation);
        }
        while (batch == BatchSize);

        await connection.ExecuteAsync(Handled, new { before = now.AddDays(-options.Value.FailedDays) }, cancellation);
        await connection.ExecuteAsync(Expired, new { before = now.AddDays(-LeaseDays) }, cancellation);
        await connection.ExecuteAsync(Sessions, null, cancellation);
        return pruned;
    }

    /// <inheritdoc />
    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (!_hasRun)
        {
            _hasRun = true;
            return;
        }

        LogPruned(await PruneAsync(cancellation));
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Rows} inbox rows pruned")]
    private partial void LogPruned(long rows);
}
