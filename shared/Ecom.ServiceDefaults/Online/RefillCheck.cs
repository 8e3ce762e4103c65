using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ecom.ServiceDefaults.Online;

/// <summary>
/// Shows how far a service is with writing its customers to Redis again after a loss. One task reports; any may read.
/// </summary>
public sealed class RefillCheck(TimeProvider clock) : IHealthCheck
{
    // A replica that loses the job to another one never learns of its end.
    private static readonly TimeSpan _longestSilence = TimeSpan.FromMinutes(1);

    private readonly RebuildEstimate _estimate = new();
    private volatile Progress? _last;

    /// <summary>Reports how many customers are written. Fewer than before means that it started again.</summary>
    public void Report(long done, long expected)
    {
        var now = clock.GetUtcNow();
        var began = _last is { } last && last.Done <= done ? last.Began : now;
        var left = _estimate.Add(began, (now - began).TotalSeconds, done, expected);
        _last = new Progress(began, now, done, expected, left);
    }

    /// <summary>Counts more customers as written, if a refill is running.</summary>
    public void Advance(int count)
    {
        if (_last is { } last)
        {
            Report(last.Done + count, last.Expected);
        }
    }

    /// <summary>Reports that nothing is missing.</summary>
    public void End() => _last = null;

    /// <inheritdoc />
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (_last is not { } last || clock.GetUtcNow() - last.At > _longestSilence)
        {
            return Task.FromResult(HealthCheckResult.Healthy());
        }

        var (progress, data) = RebuildCheck.Describe(last.Done, last.Expected, "customers", last.SecondsLeft);
        return Task.FromResult(HealthCheckResult.Degraded($"Refilling Redis: {progress}.", data: data));
    }

    private sealed record Progress(
        DateTimeOffset Began, DateTimeOffset At, long Done, long Expected, double? SecondsLeft);
}
