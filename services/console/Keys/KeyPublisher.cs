using System.Text.Json;
using Ecom.Storage.Settings;

namespace Ecom.Console.Keys;

/// <summary>Publishes the stored API keys to all services.</summary>
internal sealed class KeyPublisher(KeyStore store, IServiceProvider services, ILogger<KeyPublisher> logger)
    : SettingsPublisher(SharedSettings.Keys, services, logger)
{
    public override IReadOnlyList<string> Tables => ["api_keys"];

    protected override async Task<string?> ReadAsync(CancellationToken cancellation) =>
        JsonSerializer.Serialize(await store.ReadAsync(cancellation), JsonSerializerOptions.Web);
}
