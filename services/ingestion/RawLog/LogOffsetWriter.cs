using Npgsql;

namespace Ecom.Ingestion.RawLog;

/// <summary>
/// Lets a log that was restored into another PostgreSQL server continue after its newest entry. Existing entries are
/// readable immediately, and new ones sort after every reader's cursor.
/// </summary>
/// <remarks>
/// Entries are ordered by transaction id, which restarts on another server. The function <c>log_transaction</c> adds an
/// offset, which is corrected here before the service writes. Readers may be ahead of the restored log, so ids continue
/// from the microseconds since 1970, which no server's counter can outpace.
/// </remarks>
internal sealed partial class LogOffsetWriter(NpgsqlDataSource database, ILogger<LogOffsetWriter> logger)
    : IHostedService
{
    // Visible entries belong to finished transactions, so the server's counter must already be past them.
    private const string Ahead = "transaction_id >= log_transaction(pg_snapshot_xmax(pg_current_snapshot()))";

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        // The lock blocks writes from other replicas, and the first replica to get it corrects the offset.
        const string Correct = $"""
            do $do$
            declare
                missing bigint;
            begin
                lock table only events in share row exclusive mode;
                select greatest(transaction_id::text::bigint + 1, (extract(epoch from now()) * 1e6)::bigint)
                    - pg_snapshot_xmin(pg_current_snapshot())::text::bigint
                into missing
                from events where {Ahead} order by transaction_id desc limit 1;
                if found then
                    execute format(
                        'create or replace function log_transaction(id xid8) returns xid8 language sql immutable as %L',
                        format('select (id::text::bigint + %s)::text::xid8', missing));
                end if;
            end
            $do$
            """;

        await using var check = database.CreateCommand($"select exists (select from events where {Ahead})");
        if (await check.ExecuteScalarAsync(cancellationToken) is true)
        {
            await using var correction = database.CreateCommand(Correct);
            await correction.ExecuteNonQueryAsync(cancellationToken);
            LogCorrected();
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The log was restored from another PostgreSQL: continuing after its newest event")]
    private partial void LogCorrected();
}
