using MassTransit;
using Microsoft.Extensions.Hosting;

namespace Ecom.Messaging;

/// <summary>
/// Waits a few seconds for the bus to connect during startup, so that the service's queues exist when it becomes ready.
/// If the broker is unavailable, the service starts anyway and the bus connects later.
/// </summary>
internal sealed class BusStartupWait(IBusControl bus, TimeProvider clock) : IHostedService
{
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(50);

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        var startedAt = clock.GetTimestamp();
        while (bus.CheckHealth().Status != BusHealthStatus.Healthy && clock.GetElapsedTime(startedAt) < _timeout)
        {
            await Task.Delay(_poll, cancellationToken);
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
