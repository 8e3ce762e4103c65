using System.ComponentModel;
using Ecom.Console.Api;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.Options;

namespace Ecom.Console.Health;

/// <summary>Checks the services on demand, and shares the result among all open pages.</summary>
internal sealed class HealthCache(
    HybridCache cache, ServiceProbe probe, IOptions<ConsoleOptions> options, TimeProvider clock)
{
    // Simultaneous checks would stall a small machine, and delay the payments in flight.
    private static readonly TimeSpan _stagger = TimeSpan.FromMilliseconds(40);

    // A page that asks at each interval gets a new result each time.
    private readonly HybridCacheEntryOptions _lifetime = new()
    {
        LocalCacheExpiration = options.Value.PollInterval / 2,
        Flags = HybridCacheEntryFlags.DisableDistributedCache,
    };

    public async Task<ServiceHealth[]> GetAsync(CancellationToken cancellation) => (await cache.GetOrCreateAsync(
        nameof(HealthCache),
        async _ => new Checked(await Task.WhenAll(ServiceApi.Services.Select(CheckAsync))),
        _lifetime,
        cancellationToken: cancellation)).Services;

    private async Task<ServiceHealth> CheckAsync(string service, int index)
    {
        await Task.Delay(index * _stagger, clock);
        return probe.GetAddress(service) is null
            ? new ServiceHealth(service, ServiceState.NotConfigured)
            : ServiceHealth.Parse(service, await probe.ReadAsync(service, "health/ready", CancellationToken.None));
    }

    [ImmutableObject(true)]
    private sealed record Checked(ServiceHealth[] Services);
}
