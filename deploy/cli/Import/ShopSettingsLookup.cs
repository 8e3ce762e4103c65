using System.Text.Json.Nodes;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Import.Sending;

namespace Ecom.Cli.Import;

/// <summary>Finds the currency and time zone of the shop that an import is sent to.</summary>
internal static class ShopSettingsLookup
{
    private const string Ingestion = "ingestion";
    private static readonly TimeSpan _patience = TimeSpan.FromSeconds(10);

    /// <summary>The settings of the shop that an import goes to.</summary>
    /// <param name="target">Where it goes; null if no system was ever started here.</param>
    /// <param name="isHere">Whether that is the system of this check-out, whose settings lie in files too.</param>
    /// <param name="cancellation">Stops waiting.</param>
    /// <exception cref="SetupException">Another system does not answer: its currency is not to be guessed.</exception>
    public static async Task<ShopSettings> FindAsync(
        IngestionTarget? target, bool isHere, CancellationToken cancellation)
    {
        var stated = target is null ? null : await target.TryGetAsync("v1/shop", _patience, cancellation);
        return (string?)stated?["baseCurrency"] is { } currency && (string?)stated["timeZone"] is { } zone
            ? new ShopSettings(currency, zone)
            : isHere ? Find() : throw new SetupException(
                $"{target?.Address} does not say what the shop's currency and time zone are (GET /v1/shop).");
    }

    // What the system of this check-out goes by: the environment of its services, then `./ecom shop`.
    private static ShopSettings Find()
    {
        var instance = new InstanceDirectory(Repository.MainInstance);
        var running = instance.Processes.Find(Ingestion) is { } process
            ? OwnProcesses.EnvironmentOf(process) : new Dictionary<string, string>();
        var stated = instance.Load<JsonObject>("config/shop.json");
        return new ShopSettings(
            Value("Ingestion__BaseCurrency") ?? Value("Shop__BaseCurrency")
                ?? (string?)stated?["baseCurrency"] ?? "GBP",
            Value("Shop__TimeZone") ?? (string?)stated?["timeZone"] ?? "UTC");

        string? Value(string name) => running.GetValueOrDefault(name) ?? Environment.GetEnvironmentVariable(name)
            ?? GivenSettings.ShopOf(instance).GetValueOrDefault(name);
    }
}
