using Ecom.Shops;
using Ecom.Storage.Settings;

namespace Ecom.Ingestion.Operations;

/// <summary>Publishes the shop's settings to all services, and takes over changes to the shop's file.</summary>
internal sealed class ShopPublisher(
    ShopStore store, IConfiguration configuration, IServiceProvider services, ILogger<ShopPublisher> logger)
    : SettingsPublisher(SharedSettings.Shop, services, logger)
{
    private byte[]? _imported;
    private string _exported = "";

    public override IReadOnlyList<string> Tables => ["shared_settings"];

    private string? FilePath => configuration[$"{ShopOptions.Section}:{nameof(ShopOptions.Path)}"];

    /// <summary>Reads and validates the content of a shop's file.</summary>
    public static ShopDescription Parse(string path, byte[] content)
    {
        using var stream = new MemoryStream(content);
        var file = new ConfigurationBuilder().AddJsonStream(stream).Build().Get<ShopOptions>() ?? new ShopOptions();
        return file.Problems().FirstOrDefault() is ({ } field, var problem)
            ? throw new InvalidDataException($"{path}, {field}: {problem}")
            : ShopDescriptions.From(file);
    }

    /// <summary>Triggers a refresh if the shop's file has changed.</summary>
    public async Task CheckFileAsync(CancellationToken cancellation)
    {
        if (await ReadChangedFileAsync(cancellation) is not null)
        {
            Wake();
        }
    }

    protected override Task<string?> ReadAsync(CancellationToken cancellation) => store.ReadAsync(cancellation);

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        try
        {
            await ImportAsync(cancellation);
        }
        finally
        {
            await ReloadAsync(cancellation);
            await ExportAsync(cancellation);
        }
    }

    private async Task<byte[]?> ReadChangedFileAsync(CancellationToken cancellation)
    {
        var content = File.Exists(FilePath) ? await File.ReadAllBytesAsync(FilePath, cancellation) : null;
        return content is null || _imported?.SequenceEqual(content) == true ? null : content;
    }

    private async Task ImportAsync(CancellationToken cancellation)
    {
        if (await ReadChangedFileAsync(cancellation) is { } content)
        {
            await store.ImportAsync(Parse(FilePath!, content), cancellation);
            _imported = content;
        }
    }

    // The dry run of an import reads this file to learn the currency and time zone while the system is stopped.
    private async Task ExportAsync(CancellationToken cancellation)
    {
        if (Json is var json && json != _exported && configuration["Storage:Path"] is var folder
            && Directory.Exists(folder))
        {
            var path = Path.Combine(folder, "current-shop.json");
            await File.WriteAllTextAsync(path + ".new", json, cancellation);
            File.Move(path + ".new", path, overwrite: true);
            _exported = json;
        }
    }
}
