using System.Diagnostics;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Npgsql;

namespace Ecom.Storage.Postgres;

/// <summary>
/// Checks that PostgreSQL responds, accepts writes and has a free connection. A service with a fallback stays ready.
/// </summary>
internal sealed class PostgresCheck(NpgsqlDataSource database, bool needsWrites, bool hasFallback) : IHealthCheck
{
    private const string Unavailable = "PostgreSQL is down or slow; the service responds without it.";
    private const string Full = "PostgreSQL has no free connections.";

    // Every role may see these two columns of all sessions. The server's own processes lack one of them.
    private const string Sql = """
        select current_setting('transaction_read_only')::boolean,
            count(*) >= current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
                - coalesce(current_setting('reserved_connections', true)::int, 0)
        from pg_stat_get_activity(null) where datid is not null and usesysid is not null
        """;

    // Load balancers often wait for only a second.
    private static readonly TimeSpan _timeout = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan _slowAfter = TimeSpan.FromSeconds(5);

    private readonly Lock _starting = new();
    private Task<HealthCheckResult>? _query;
    private long _startedAt;
    private volatile bool _hasFailed;

    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (!hasFallback)
        {
            return await QueryAsync(cancellationToken);
        }

        try
        {
            return await JoinQueryAsync().WaitAsync(_timeout, cancellationToken);
        }
        catch (TimeoutException) when (!_hasFailed && Stopwatch.GetElapsedTime(_startedAt) < _slowAfter)
        {
            return HealthCheckResult.Healthy();
        }
        catch (Exception error) when (!cancellationToken.IsCancellationRequested)
        {
            return HealthCheckResult.Degraded(Unavailable, error);
        }
    }

    // Checks share one query, so that they do not use up the pool while the server hangs.
    private Task<HealthCheckResult> JoinQueryAsync()
    {
        lock (_starting)
        {
            if (_query is not { IsCompleted: false })
            {
                (_hasFailed, _startedAt) = (_query is { IsFaulted: true }, Stopwatch.GetTimestamp());

                // A connection that is waiting for the reply to a keep-alive message blocks its next user.
                _query = Task.Run(() => QueryAsync(CancellationToken.None));
            }

            return _query;
        }
    }

    private async Task<HealthCheckResult> QueryAsync(CancellationToken cancellation)
    {
        var failed = hasFallback ? HealthStatus.Degraded : HealthStatus.Unhealthy;
        try
        {
            var (isReadOnly, isFull) = await database.QuerySingleAsync<(bool, bool)>(Sql, null, cancellation);
            if (!isReadOnly)
            {
                return isFull ? HealthCheckResult.Degraded(Full) : HealthCheckResult.Healthy();
            }
        }
        catch (PostgresException error) when (error.SqlState == PostgresErrorCodes.TooManyConnections)
        {
            return new(failed, Full, error);
        }
        catch (NpgsqlException error) when (PostgresAddress.DescribeTlsFailure(error) is { } reason)
        {
            return new(failed, $"{reason}.", error);
        }

        // A session keeps the read-only setting it started with, so the next check needs a new one.
        database.Clear();
        const string Reason = "PostgreSQL is read-only.";
        return needsWrites ? HealthCheckResult.Unhealthy(Reason) : HealthCheckResult.Degraded(Reason);
    }
}
