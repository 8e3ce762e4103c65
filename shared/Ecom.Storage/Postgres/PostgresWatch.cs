using System.Diagnostics;
using Ecom.Hosting;
using Ecom.Hosting.Jobs;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace Ecom.Storage.Postgres;

/// <summary>
/// Asks PostgreSQL which tables have changed: every second, and four times a second while there are changes. The
/// responses also tell a silent server from a request that is only slow.
/// </summary>
/// <remarks>
/// An idle replica asks every ten seconds, and renews its leases in the same transaction. The query includes the cursor
/// guard's, because a pooler can keep connections open in a failover.
/// </remarks>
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

    private const string Query = $"{CursorGuard.IsChecked}; {TableChanges.Versions}";

    private static readonly TimeSpan _second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan _idleInterval = LeasedJob.LeaseDuration * 2 / 3;
    private static readonly TimeSpan _sweepInterval = TimeSpan.FromSeconds(10);
    private static readonly Lock _resizing = new();

    private readonly CursorGuard _guard;
    private readonly NpgsqlDataSource _database;
    private readonly ServiceIdentity _identity;
    private readonly Leases _leases;
    private readonly JobWaker _jobs;
    private readonly TableChanges _changes;
    private readonly SharedTicks _ticks = new(_second / 4);
    private readonly Stopwatch _sinceSweep = Stopwatch.StartNew();
    private volatile int _responses;
    private int _spareThreads;

    internal PostgresWatch(
        CursorGuard guard, NpgsqlDataSource database, ServiceIdentity identity, Leases leases, JobWaker jobs)
    {
        (_guard, _database, _identity, _leases, _jobs) = (guard, database, identity, leases, jobs);
        _changes = new TableChanges(jobs);
        jobs.Written += _ticks.NotifyChange;
    }

    /// <summary>Waits for work that needs PostgreSQL, for as long as the server responds.</summary>
    /// <exception cref="SilentPostgresException">The server is silent. The work is not cancelled.</exception>
    public async Task<T> WaitAsync<T>(Task<T> work)
    {
        // Seconds are counted one by one, so that a pause of this process counts only once.
        for (var (seen, silent) = (_responses, 0); silent < SilentSeconds;)
        {
            _jobs.NotifyActive();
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
        var isIdle = false;
        while (await _ticks.WaitAsync(isIdle ? _idleInterval : _second, TimeSpan.MaxValue, stoppingToken))
        {
            // The leases must be fresh before a long wait, and are almost over after one.
            var renews = isIdle || _jobs.IsIdle;
            _leases.AreRenewedByWatch = false;
            var query = Task.Run(() => QueryAsync(renews, stoppingToken), stoppingToken);
            await query.WaitAsync(_second, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            SetSpareThreads(query.IsCompletedSuccessfully ? 0 : blockable);

            // The health check reports a query that fails.
            await query.WaitAsync(stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

            // Another replica may write or die at any time.
            if (_changes.HasOtherReplicas || _jobs.HasBusyJob)
            {
                _jobs.NotifyActive();
            }

            _leases.AreRenewedByWatch = isIdle = renews && query.IsCompletedSuccessfully && _jobs.IsIdle;
        }

        SetSpareThreads(0);
    }

    private async Task QueryAsync(bool renews, CancellationToken cancellation)
    {
        await (renews
            ? _leases.RenewAsync(LeasedJob.LeaseDuration, arguments => ReadAsync(arguments, renews, cancellation))
            : ReadAsync(new { _identity.Instance }, renews, cancellation));
    }

    /// <returns>The names of the renewed leases.</returns>
    private async Task<List<string>> ReadAsync(object arguments, bool renews, CancellationToken cancellation)
    {
        var sql = renews ? $"{Query}; {Leases.Renew}" : Query;

        // A replica that froze has been swept before this one falls idle.
        var sweeps = !_jobs.IsIdle && _sinceSweep.Elapsed >= _sweepInterval;
        if (sweeps)
        {
            sql += $"; {EndStalledSessions}";
            _sinceSweep.Restart();
        }

        bool isChecked;
        IEnumerable<(string, string)> versions;
        List<string> renewed;
        try
        {
            await using var connection = await _database.OpenConnectionAsync(cancellation);
            await using var read = await connection.QueryMultipleAsync(sql, arguments, cancellation);
            (isChecked, versions) = (await read.ReadSingleAsync<bool>(), await read.ReadAsync<(string, string)>());
            renewed = renews ? [.. await read.ReadAsync<string>()] : [];

            // Dapper cancels a command that has unread results.
            if (sweeps)
            {
                await read.ReadAsync<bool>();
            }
        }
        catch
        {
            _changes.Reset();
            throw;
        }

        _responses++;
        if (!isChecked)
        {
            await _guard.CheckAsync(_database, cancellation);
        }

        if (_changes.Apply(versions))
        {
            _ticks.NotifyChange();
        }

        return renewed;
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
