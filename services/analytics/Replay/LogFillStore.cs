using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Replay;

/// <summary>Tracks the fill in the table <c>log_fill</c>.</summary>
internal sealed class LogFillStore(NpgsqlDataSource database, IConfiguration configuration)
{
    /// <summary>Returns whether sales and visits are incomplete because the log is still being read.</summary>
    public async Task<bool> IsFillingAsync(CancellationToken cancellation) => !(await ReadAsync(cancellation)).Done;

    /// <summary>Returns the progress. Without the address of ingestion, there is nothing to read.</summary>
    public async Task<LogFill> ReadAsync(CancellationToken cancellation)
    {
        const string Sql = "select stage, cursor, messages, reached_at, started_at, changed_at from log_fill";

        var fill = await database.QuerySingleOrDefaultAsync<LogFill>(Sql, null, cancellation)
            ?? new LogFill { Stage = LogFill.Finished };
        return configuration["Services:Ingestion"] is null ? fill with { Stage = LogFill.Finished } : fill;
    }

    public Task SaveAsync(LogFill fill, CancellationToken cancellation)
    {
        const string Sql = """
            update log_fill
            set stage = @Stage, cursor = @Cursor, messages = @Messages, reached_at = @ReachedAt, changed_at = now()
            """;

        return database.ExecuteAsync(Sql, fill, cancellation);
    }

    /// <summary>
    /// Keeps the inbox from being pruned, which can happen after a day. However late the fill reaches a message, it
    /// must know whether that has already come from the bus.
    /// </summary>
    public Task RenewInboxAsync(CancellationToken cancellation)
    {
        const string Sql = """
            update inbox set received_at = now()
            where ctid = any(array(
                select ctid from inbox where received_at < now() - interval '12 hours'
                order by received_at limit 10000))
            """;

        return database.ExecuteAsync(Sql, null, cancellation);
    }
}
