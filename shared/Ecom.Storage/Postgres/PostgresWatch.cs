using Ecom.Hosting.Jobs;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace Ecom.Storage.Postgres;

/// <summary>Queries PostgreSQL every second, which tells a silent server from a request that is only slow.</summary>
/// <remarks>The query is the cursor guard's, because a pooler can keep connections open during a failover.</remarks>
public sealed class PostgresWatch : BackgroundService
{
    /// <summary>The number of seconds without a response after which a waiting request fails.</summary>
    public const int SilentSeconds = 5;

    /// <summary>Ends the sessions of replicas that froze in the middle of a statement, such as a COPY.</summary>
    /// <remarks>No timeout of the server covers that. A role needs no privilege to end its own sessions.</remarks>
    internal const string EndStalledSessions = """
        select pg_terminate_backend(pid) from pg_stat_activity
        where datname = current_database() and usename = current_user
            and application_name = current_setting('application_name')
            and state = 'active' and wait_event = 'ClientRead'
            and query_start < now() - nullif(current_setting('idle_in_transaction_session_timeout'), '0')::interval
        """;

    private const int QueriesPerSweep = 10;

    private static readonly TimeSpan _second = TimeSpan.FromSeconds(1);
    private static readonly Lock _resizing = new();

    private readonly CursorGuard _guard;
    private readonly NpgsqlDataSource _database;
    private volatile int _responses;
    private int _spareThreads;

    internal PostgresWatch(CursorGuard guard, NpgsqlDataSource database) => (_guard, _database) = (guard, database);

    /// <summary>Waits for work that needs PostgreSQL, for as long as the server responds.</summary>
    /// <exception cref="SilentPostgresException">The server is silent. The work is not cancelled.</exception>
    public async Task<T> WaitAsync<T>(Task<T> work)
    {
        // Seconds are counted one by one, so that a pause of this process counts only once.
        for (var (seen, silent) = (_responses, 0); silent < SilentSeconds;)
        {
            await ((Task)work).WaitAsync(_second).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (work.IsCompleted)
            {
                return await work;
            }

            (seen, silent) = (_responses, _responses == seen ? silent + 1 : 0);
        }

        throw new SilentPostgresException();
    }

    /// <inheritdoc />
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await _guard.CheckAsync(_database, cancellationToken);
        await base.StartAsync(cancellationToken);
    }

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // While the server is silent, Npgsql blocks a thread for each cancellation and keep-alive message, and another
        // for whoever waits for that connection. Without spare threads, requests that need no database would wait too.
        var blockable = 3 * new NpgsqlConnectionStringBuilder(_database.ConnectionString).MaxPoolSize;
        var (ticks, query) = (new SharedTicks(_second), Task.CompletedTask);
        while (await ticks.WaitAsync(stoppingToken))
        {
            // The health check reports a query that fails.
            SetSpareThreads(query.IsCompletedSuccessfully ? 0 : blockable);
            query = query.IsCompleted ? Task.Run(() => QueryAsync(stoppingToken), stoppingToken) : query;
        }

        SetSpareThreads(0);
    }

    private async Task QueryAsync(CancellationToken cancellation)
    {
        await _guard.CheckAsync(_database, cancellation);
        if (++_responses % QueriesPerSweep == 0)
        {
            await _database.ExecuteAsync(EndStalledSessions, null, cancellation);
        }
    }

    private void SetSpareThreads(int count)
    {
        lock (_resizing)
        {
            ThreadPool.GetMinThreads(out var workers, out var ports);
            if (count != _spareThreads && ThreadPool.SetMinThreads(workers - _spareThreads + count, ports))
            {
                _spareThreads = count;
            }
        }
    }
}
