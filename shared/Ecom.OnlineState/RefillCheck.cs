using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ecom.OnlineState;

/// <summary>
/// Reports a service's progress in refilling Redis after a data loss. One task reports, and any thread may read.
/// </summary>
/// <param name="unit">What is counted, such as "profiles".</param>
/// <param name="clock">The clock that times the reports.</param>
public sealed class RefillCheck(string unit, TimeProvider clock) : IHealthCheck
{
    private readonly RebuildEstimate _estimate = new();
    private volatile Progress? _last;

    /// <summary>Whether Redis has lost data that is not back yet.</summary>
    public bool IsRunning => _last is not null;

    /// <summary>
    /// Reports the number of items written. A smaller number than before means that the refill has restarted.
    /// </summary>
    public void Report(long done, long? expected)
    {
        var now = clock.GetUtcNow();
        var began = _last is { } last && last.Done <= done ? last.Began : now;
        _last = new Progress(began, done, expected, _estimate.Add(began, (now - began).TotalSeconds, done, expected));
    }

    /// <summary>Reports that the refill is complete.</summary>
    public void End() => _last = null;

    /// <inheritdoc />
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (_last is not { } last)
        {
            return Task.FromResult(HealthCheckResult.Healthy());
        }

        var (progress, data) = RebuildCheck.Describe(last.Done, last.Expected, unit, last.SecondsLeft);
        return Task.FromResult(HealthCheckResult.Degraded($"Refilling Redis: {progress}.", data: data));
    }

    private sealed record Progress(DateTimeOffset Began, long Done, long? Expected, double? SecondsLeft);
}
