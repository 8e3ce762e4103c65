using Ecom.ServiceDefaults.Jobs;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Ecom.ServiceDefaults;

/// <summary>The file that describes the shop, so that it can change while services run.</summary>
internal sealed partial class ShopFile(
    Shop shop, IOptionsFactory<ShopOptions> read, IConfiguration configuration, ILogger<ShopFile> logger)
    : Follower("the shop's file", TimeSpan.FromSeconds(2), logger)
{
    private string? _loadedText;

    /// <summary>Fills options from the file, and over it from the configuration itself.</summary>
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
        // The content is compared because a symbolic link keeps its time when its target changes.
        var path = PathIn(configuration);
        var text = File.Exists(path) ? await File.ReadAllTextAsync(path, cancellation) : "{}";
        if (text != _loadedText)
        {
            // A wrong file keeps failing, so that it is shown; the last right one stays in force.
            shop.Become(read.Create(Options.DefaultName));
            _loadedText = text;
            LogTaken(shop.TimeZone.Id, shop.BaseCurrency);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The shop's days are those of {Zone}, its currency is {Currency}")]
    private partial void LogTaken(string zone, string currency);
}
