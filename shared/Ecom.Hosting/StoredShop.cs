using Ecom.Shops;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting;

/// <summary>The shop's settings as ingestion stores them. They take the place of the shop's file.</summary>
/// <param name="services">Provides the shop, which itself depends on these settings.</param>
/// <param name="json">The settings with which the service starts, or null if none are stored.</param>
public sealed partial class StoredShop(IServiceProvider services, string? json = null)
{
    private readonly Lock _lock = new();

    internal string? Json { get; private set; } = json;

    /// <summary>Puts new settings into effect, except those that the configuration overrides.</summary>
    public void Apply(string settings)
    {
        if (settings != Json)
        {
            Reload(settings);
        }
    }

    /// <summary>Reads all sources again. If the result is invalid, the last valid settings stay in effect.</summary>
    internal void Reload(string? settings = null)
    {
        var shop = services.GetRequiredService<Shop>();
        var logger = services.GetRequiredService<ILogger<StoredShop>>();
        lock (_lock)
        {
            var previous = Json;
            Json = settings ?? previous;
            try
            {
                shop.Update(services.GetRequiredService<IOptionsFactory<ShopOptions>>().Create(Options.DefaultName));
            }
            catch
            {
                Json = previous;
                throw;
            }
        }

        LogLoaded(logger, shop.TimeZone.Id, shop.BaseCurrency);
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The shop's time zone is {Zone} and its currency is {Currency}")]
    private static partial void LogLoaded(ILogger logger, string zone, string currency);
}
