using System.Diagnostics;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Npgsql;

namespace Ecom.Storage.Postgres;

/// <summary>Checks that PostgreSQL responds and accepts writes. A service with a fallback stays ready.</summary>
internal sealed class PostgresCheck(NpgsqlDataSource database, bool needsWrites, bool hasFallback) : IHealthCheck
{
    private const string Unavailable = "PostgreSQL is down or slow; the service responds without it.";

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
                _query = QueryAsync(CancellationToken.None);
            }

            return _query;
        }
    }

    private async Task<HealthCheckResult> QueryAsync(CancellationToken cancellation)
    {
        await using var command = database.CreateCommand("show transaction_read_only");
        try
        {
            if (await command.ExecuteScalarAsync(cancellation) is "off")
            {
                return HealthCheckResult.Healthy();
            }
        }
        catch (NpgsqlException error) when (PostgresAddress.DescribeTlsFailure(error) is { } reason)
        {
            return new(hasFallback ? HealthStatus.Degraded : HealthStatus.Unhealthy, $"{reason}.", error);
        }

        // A session keeps the read-only setting it started with, so the next check needs a new one.
        database.Clear();
        const string Reason = "PostgreSQL is read-only.";
        return needsWrites ? HealthCheckResult.Unhealthy(Reason) : HealthCheckResult.Degraded(Reason);
    }
}
