using Npgsql;

namespace Ecom.Ingestion.Storage;

/// <summary>
/// Lets a log that was restored into another PostgreSQL go on behind its newest entry: what it holds can be read at
/// once, and what comes is behind every cursor that a reader has.
/// </summary>
/// <remarks>
/// Entries are in the order of their transactions, and another installation counts these from the start again. Its
/// count is corrected by the function <c>log_transaction</c>. Runs before the service writes. Readers may have
/// gone beyond what the log holds, so the count goes on at the microseconds since 1970: no server counts faster.
/// </remarks>
internal sealed partial class LogContinuation(NpgsqlDataSource database, ILogger<LogContinuation> logger)
    : IHostedService
{
    // Entries that can be seen are of transactions that are over: the server must have counted past them.
    private const string Ahead = "transaction_id >= log_transaction(pg_snapshot_xmax(pg_current_snapshot()))";

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        // The lock keeps replicas from writing meanwhile, and the first of them corrects the count.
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

        await using var question = database.CreateCommand($"select exists (select from events where {Ahead})");
        if (await question.ExecuteScalarAsync(cancellationToken) is true)
        {
            await using var correction = database.CreateCommand(Correct);
            await correction.ExecuteNonQueryAsync(cancellationToken);
            LogCorrected();
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The log comes from another PostgreSQL: new events go on behind its newest one")]
    private partial void LogCorrected();
}
