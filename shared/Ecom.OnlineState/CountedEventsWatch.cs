using Ecom.Shops;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Ecom.OnlineState;

/// <summary>
/// Stops the service when the shop changes which events its features count. The supervisor restarts it, and it then
/// builds those features from history while it continues to serve the others.
/// </summary>
internal sealed partial class CountedEventsWatch(
    Shop shop, IHostApplicationLifetime lifetime, ILogger<CountedEventsWatch> logger) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        shop.Changing += Compare;
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        shop.Changing -= Compare;
        return Task.CompletedTask;
    }

    private void Compare(ShopOptions next)
    {
        if (!next.Events.ToHashSet(StringComparer.Ordinal).SetEquals(shop.Description.Events))
        {
            LogChanged(string.Join(", ", next.Events));
            lifetime.StopApplication();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The shop's counted events changed to {Events}: exiting to restart with them")]
    private partial void LogChanged(string events);
}
