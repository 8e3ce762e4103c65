using System.Text;
using Ecom.Hosting.Jobs;
using Ecom.Hosting.Settings;
using Ecom.Shops;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;

namespace Ecom.Hosting;

/// <summary>Reloads the shop's settings file, which applies until the service has stored settings.</summary>
internal sealed class ShopFile(StoredShop stored, IConfiguration configuration, ILogger<ShopFile> logger)
    : PollingCache("the shop's file", TimeSpan.FromSeconds(2), logger)
{
    private string? _loadedText;

    protected override TimeSpan IdleInterval => stored.Json is null ? TimeSpan.Zero : base.IdleInterval;

    /// <summary>Binds the stored settings or else the file, and overrides them with the configuration.</summary>
    public static void Bind(ShopOptions options, IConfiguration configuration, StoredShop stored)
    {
        var merged = new ConfigurationBuilder();
        if (stored.Json is { } json)
        {
            merged.AddJsonStream(new MemoryStream(Encoding.UTF8.GetBytes(json)));
        }
        else if (GetPath(configuration) is { } path)
        {
            merged.AddJsonFile(path, optional: true, reloadOnChange: false);
        }

        // Compose passes a variable that is not set as an empty text.
        var overrides = configuration.GetSettings<ShopOptions>(ShopOptions.Section).AsEnumerable()
            .Where(setting => !string.IsNullOrEmpty(setting.Value));
        var settings = merged.AddInMemoryCollection(overrides).Build();
        settings.Bind(options);
        options.ChooseCurrency(settings[nameof(options.BaseCurrency)]);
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
            stored.Reload();
            _loadedText = text;
        }
    }
}
