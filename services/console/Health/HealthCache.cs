using Ecom.Console.Api;
using Microsoft.Extensions.Options;

namespace Ecom.Console.Health;

/// <summary>Checks the services on demand, and shares the result among all open pages.</summary>
internal sealed class HealthCache(ServiceProbe probe, IOptions<ConsoleOptions> options, TimeProvider clock)
{
    // Simultaneous checks would stall a small machine, and delay the payments in flight.
    private static readonly TimeSpan _stagger = TimeSpan.FromMilliseconds(40);

    private readonly Lock _lock = new();
    private Task<ServiceHealth[]>? _check;
    private long _startedAt;

    public Task<ServiceHealth[]> GetAsync(CancellationToken cancellation)
    {
        lock (_lock)
        {
            // A page's timer may fire slightly early.
            var isStale = clock.GetElapsedTime(_startedAt) > 0.9 * options.Value.PollInterval;
            if (_check is null || (_check.IsCompleted && isStale))
            {
                _startedAt = clock.GetTimestamp();
                _check = Task.Run(() => Task.WhenAll(ServiceApi.Services.Select(CheckAsync)), CancellationToken.None);
            }

            return _check.WaitAsync(cancellation);
        }
    }

    private async Task<ServiceHealth> CheckAsync(string service, int index)
    {
        await Task.Delay(index * _stagger, clock);
        return probe.GetAddress(service) is null
            ? new ServiceHealth(service, ServiceState.NotConfigured)
            : ServiceHealth.Parse(service, await probe.ReadAsync(service, "health/ready", CancellationToken.None));
    }
}
