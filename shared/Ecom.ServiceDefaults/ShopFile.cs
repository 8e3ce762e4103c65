using Ecom.ServiceDefaults.Jobs;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Ecom.ServiceDefaults;

/// <summary>Reloads the shop's settings file, so that the settings can change while services run.</summary>
internal sealed partial class ShopFile(
    Shop shop, IOptionsFactory<ShopOptions> read, IConfiguration configuration, ILogger<ShopFile> logger)
    : Follower("the shop's file", TimeSpan.FromSeconds(2), logger)
{
    private string? _loadedText;

    /// <summary>Binds options from the file and then overrides them with values from the configuration.</summary>
    public static void Bind(ShopOptions options, IConfiguration configuration)
    {
        var stated = configuration.GetSection(ShopOptions.Section);
        var both = new ConfigurationBuilder();
        if (PathIn(configuration) is { } path)
        {
            both.AddJsonFile(path, optional: true, reloadOnChange: false);
        }

        both.AddConfiguration(stated).Build().Bind(options);
    }

    public static string? PathIn(IConfiguration configuration) => configuration[$"{ShopOptions.Section}:Path"];

    protected override async Task FollowAsync(CancellationToken cancellation)
    {
        // The content is compared because a symbolic link keeps its timestamp when its target changes.
        var path = PathIn(configuration);
        var text = File.Exists(path) ? await File.ReadAllTextAsync(path, cancellation) : "{}";
        if (text != _loadedText)
        {
            // An invalid file fails on every refresh, so that it is reported. The last valid settings stay in effect.
            shop.Become(read.Create(Options.DefaultName));
            _loadedText = text;
            LogTaken(shop.TimeZone.Id, shop.BaseCurrency);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The shop's time zone is {Zone} and its currency is {Currency}")]
    private partial void LogTaken(string zone, string currency);
}
