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
    // The features are defined at construction, and newer settings may arrive before the start.
    private readonly IReadOnlyList<string> _counted = shop.Description.Events;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        shop.Changing += Compare;
        Compare(shop.Description);
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        shop.Changing -= Compare;
        return Task.CompletedTask;
    }

    private void Compare(ShopOptions next)
    {
        if (!next.Events.ToHashSet(StringComparer.Ordinal).SetEquals(_counted))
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
