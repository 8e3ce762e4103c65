using System.Text.Json;
using Ecom.Shops.Lookups;
using Ecom.Storage.Settings;

namespace Ecom.Ingestion.Lookups;

/// <summary>Loads the look-up files into this replica, and tells the fraud service their versions.</summary>
internal sealed class LookupPublisher(
    LookupStore store, PaymentLookups lookups, IServiceProvider services, ILogger<LookupPublisher> logger)
    : SettingsPublisher(SharedSettings.Lookups, services, logger)
{
    private volatile string? _damage;

    public override IReadOnlyList<string> Tables => ["lookup_files"];

    public override string? Failure => _damage ?? base.Failure;

    protected override async Task<string?> ReadAsync(CancellationToken cancellation)
    {
        var versions = (await store.ListAsync(cancellation)).ToDictionary(file => file.Name, file => file.Version);
        try
        {
            await lookups.UpdateAsync(versions, (name, version) => store.ReadAsync(name, version, cancellation));
            _damage = null;
        }
        catch (InvalidDataException damaged)
        {
            // An optional file must not keep the service from starting.
            _damage = damaged.Message;
        }

        return JsonSerializer.Serialize(versions);
    }
}
