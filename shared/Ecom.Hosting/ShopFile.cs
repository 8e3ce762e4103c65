using Ecom.Hosting.Jobs;
using Ecom.Shops;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting;

/// <summary>Reloads the shop's settings file, so that the settings can change while services run.</summary>
internal sealed partial class ShopFile(
    Shop shop, IOptionsFactory<ShopOptions> read, IConfiguration configuration, ILogger<ShopFile> logger)
    : PollingCache("the shop's file", TimeSpan.FromSeconds(2), logger)
{
    private string? _loadedText;

    /// <summary>Binds options from the file and then overrides them with values from the configuration.</summary>
    public static void Bind(ShopOptions options, IConfiguration configuration)
    {
        var section = configuration.GetSection(ShopOptions.Section);
        var merged = new ConfigurationBuilder();
        if (GetPath(configuration) is { } path)
        {
            merged.AddJsonFile(path, optional: true, reloadOnChange: false);
        }

        merged.AddConfiguration(section).Build().Bind(options);
    }

    public static string? GetPath(IConfiguration configuration) => configuration[$"{ShopOptions.Section}:Path"];

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        // The content is compared because a symbolic link keeps its timestamp when its target changes.
        var path = GetPath(configuration);
        var text = File.Exists(path) ? await File.ReadAllTextAsync(path, cancellation) : "{}";
        if (text != _loadedText)
        {
            // An invalid file fails on every refresh, so that it is reported. The last valid settings stay in effect.
            shop.Update(read.Create(Options.DefaultName));
            _loadedText = text;
            LogLoaded(shop.TimeZone.Id, shop.BaseCurrency);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The shop's time zone is {Zone} and its currency is {Currency}")]
    private partial void LogLoaded(string zone, string currency);
}
