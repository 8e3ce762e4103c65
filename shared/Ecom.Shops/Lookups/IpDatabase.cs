using System.Net.Sockets;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Tables;
using MaxMind.Db;

namespace Ecom.Shops.Lookups;

/// <summary>Compiles databases in MaxMind's format, with the record layouts of MaxMind, DB-IP and IPinfo.</summary>
public static class IpDatabase
{
    private const int CachedRecords = 2048;

    private static readonly string[] _proxyFlags =
    [
        "is_anonymous", "is_anonymous_vpn", "is_hosting_provider", "is_public_proxy", "is_residential_proxy",
        "is_tor_exit_node", "is_hosting", "is_proxy", "is_tor", "is_vpn", "hosting", "proxy", "tor", "vpn",
    ];

    /// <summary>Reads the country of every network.</summary>
    /// <exception cref="InvalidDataException">The file is damaged, too large or has no countries.</exception>
    public static CompiledFile CompileCountries(string path, CancellationToken cancellation) =>
        Compile<CountryRecord>(path, "countries", record => record.Value, cancellation);

    /// <summary>Reads the networks of proxies, VPNs, Tor and hosting providers.</summary>
    /// <exception cref="InvalidDataException">The file is damaged, too large or has no such networks.</exception>
    public static CompiledFile CompileProxies(string path, CancellationToken cancellation) =>
        Compile<Dictionary<string, object>>(
            path, "proxy or hosting flags", record => IsProxy(record) ? new RangeValue() : null, cancellation);

    private static CompiledFile Compile<T>(
        string path, string wanted, Func<T, RangeValue?> read, CancellationToken cancellation)
        where T : class
    {
        var problem = "The file is not a MaxMind database (.mmdb), or its end is missing or damaged.";
        try
        {
            using var database = new Reader(path);
            problem = "The database is damaged, or its records have an unknown layout.";
            var table = new RangeTable.Builder();
            var entries = 0;
            foreach (var network in database.FindAll<T>(cacheSize: CachedRecords))
            {
                cancellation.ThrowIfCancellationRequested();
                var keys = LookupKeys.ForNetwork(network.Start, network.PrefixLength);
                if ((network.Start.AddressFamily == AddressFamily.InterNetwork || !RepeatsIPv4(keys.First))
                    && read(network.Data) is { } value)
                {
                    table.Add(keys, value);
                    entries++;
                }
            }

            var type = CleanText.Truncate(CleanText.Clean(database.Metadata.DatabaseType) ?? "", CleanText.MaxIdLength);
            var builtAt = new DateTimeOffset(database.Metadata.BuildDate.Ticks, TimeSpan.Zero);
            return entries > 0
                ? new CompiledFile(table.ToBytes(), entries, type, builtAt)
                : throw new InvalidDataException($"The database \"{type}\" has no {wanted}.");
        }
        catch (Exception error) when (error is not (InvalidDataException or OperationCanceledException))
        {
            // The library reports damage with many types of exception.
            throw new InvalidDataException(problem, error);
        }
    }

    // Databases repeat all IPv4 networks as mapped, Teredo and 6to4 addresses.
    private static bool RepeatsIPv4(ulong key) => key >> 32 is 0 or 0x2001_0000 || key >> 48 == 0x2002;

    // Relays such as iCloud Private Relay run at hosting providers, but carry ordinary customers.
    private static bool IsProxy(Dictionary<string, object> record) =>
        !IsSet(record, "relay") && !IsSet(record, "is_relay")
        && (_proxyFlags.Any(flag => IsSet(record, flag))
            || record.GetValueOrDefault("user_type") is "hosting"
            || (record.GetValueOrDefault("traits") is Dictionary<string, object> traits && IsProxy(traits)));

    private static bool IsSet(Dictionary<string, object> record, string flag) =>
        record.GetValueOrDefault(flag) is true or "true";

    /// <summary>Only the country of a record, so that the rest of a city database is never decoded.</summary>
    internal sealed class CountryRecord
    {
        [Constructor]
        public CountryRecord([MapKey("country")] object? country = null, [MapKey("country_code")] string? code = null)
        {
            var name = country is Dictionary<string, object> parts ? parts.GetValueOrDefault("iso_code") : country;
            Value = Countries.Code(code ?? name as string) is { } known ? new RangeValue(known) : null;
        }

        public RangeValue? Value { get; }
    }
}
