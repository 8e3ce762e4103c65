using Ecom.Console.Api;
using Ecom.Console.Health;
using Ecom.Storage.Jobs;

namespace Ecom.Console.Metrics;

/// <summary>Stores a sample of each service's metrics every minute.</summary>
/// <remarks>It runs more often to keep its lease, because only this replica has the previous readings.</remarks>
internal sealed class SamplingJob(
    ServiceProbe probe, MetricStore store, TimeProvider clock, Leases leases, ILogger<SamplingJob> logger)
    : LeasedJob("metrics", TimeSpan.FromSeconds(10), leases, logger)
{
    private readonly Dictionary<string, CounterTracker> _trackers =
        ServiceApi.Services.ToDictionary(service => service, _ => new CounterTracker());

    private long _sampledMinute;

    protected override TimeSpan IdleInterval => TimeSpan.Zero;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var minute = now.ToUnixTimeSeconds() / 60;
        if (minute == _sampledMinute)
        {
            return;
        }

        foreach (var (service, tracker) in _trackers)
        {
            if (await probe.ReadAsync(service, "metrics", cancellation) is { } text
                && PrometheusText.Parse(text) is ({ Length: > 0 } instance, var totals)
                && tracker.Next(instance, totals with { Service = service, At = now }) is { } sample)
            {
                await store.AddAsync(sample, cancellation);
            }
        }

        await store.PruneAsync(now.AddHours(-MetricStore.RetentionHours), cancellation);
        _sampledMinute = minute;
    }
}
