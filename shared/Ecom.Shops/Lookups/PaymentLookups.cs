using System.Collections.Concurrent;
using System.Security.Cryptography;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;

namespace Ecom.Shops.Lookups;

/// <summary>Looks up a payment's values in the shop's files, which this process holds in memory.</summary>
/// <remarks>Every look-up returns null if its file is absent or the value is invalid.</remarks>
/// <param name="shop">Supplies the country of national phone numbers.</param>
public sealed class PaymentLookups(Shop? shop = null)
{
    /// <summary>The file with the countries of IP addresses.</summary>
    public const string IpCountries = "ip-countries";

    /// <summary>The file with the networks of proxies and hosting providers.</summary>
    public const string IpProxies = "ip-proxies";

    /// <summary>The file with the countries, funding types and schemes of cards.</summary>
    public const string CardRanges = "card-ranges";

    /// <summary>The file with disposable e-mail domains.</summary>
    public const string DisposableDomains = "disposable-domains";

    private const int MaxDomainLength = 253;

    private readonly ConcurrentDictionary<string, (string Version, RangeTable Table)> _files = new();

    /// <summary>The names of all files.</summary>
    public static IReadOnlyList<string> Names { get; } = [IpCountries, IpProxies, CardRanges, DisposableDomains];

    /// <summary>Returns the version of a compiled table, which is its checksum.</summary>
    public static string GetVersion(byte[] table) => Convert.ToHexStringLower(SHA256.HashData(table));

    /// <summary>Loads the tables whose versions have changed, and drops those that are no longer listed.</summary>
    /// <param name="versions">The version of each file by name.</param>
    /// <param name="load">Returns the table with a name and version, or null if it has just been replaced.</param>
    /// <exception cref="InvalidDataException">A table is damaged. Its previous version stays in use.</exception>
    public async Task UpdateAsync(
        IReadOnlyDictionary<string, string> versions, Func<string, string, Task<byte[]?>> load)
    {
        string? damaged = null;
        foreach (var name in Names)
        {
            if (!versions.TryGetValue(name, out var version))
            {
                _files.TryRemove(name, out _);
            }
            else if (version != _files.GetValueOrDefault(name).Version && await load(name, version) is { } table)
            {
                if (GetVersion(table) != version)
                {
                    damaged = name;
                    continue;
                }

                _files[name] = (version, new RangeTable(table));
            }
        }

        if (damaged is not null)
        {
            throw new InvalidDataException($"The stored look-up file {damaged} is damaged. Upload it again.");
        }
    }

    /// <summary>Returns the country in which a payment's phone number is read if it has no calling code.</summary>
    public string? GetPhoneCountry(string? billingCountry) => billingCountry ?? shop?.Description.Country;

    /// <summary>Returns the country of an IP address, and whether it is a proxy.</summary>
    public (string? Country, bool? IsProxy) FindIp(string? text)
    {
        var (countries, proxies) = (GetTable(IpCountries), GetTable(IpProxies));
        if (text is null || (countries ?? proxies) is null || PersonalData.IsLocalAddress(text)
            || PersonalData.ParseAddress(text) is not { } address)
        {
            return default;
        }

        var keys = LookupKeys.ForNetwork(address);
        return (countries?.Find(keys)?.Country, proxies is null ? null : proxies.Find(keys) is not null);
    }

    /// <summary>Returns what all cards with the given first six to eight digits have in common.</summary>
    public RangeValue? FindCard(string? bin) =>
        PaymentChecks.Bin(bin) is { } digits ? GetTable(CardRanges)?.Find(LookupKeys.ForCards(digits)) : null;

    /// <summary>Returns whether a domain or one of its parents is listed as disposable.</summary>
    public bool? IsDisposable(string? domain)
    {
        if (domain is not { Length: <= MaxDomainLength } || GetTable(DisposableDomains) is not { } table)
        {
            return null;
        }

        var labels = Mailboxes.NormalizeDomain(domain).Split('.');
        return Enumerable.Range(0, labels.Length - 1)
            .Any(skipped => table.Find(LookupKeys.ForDomain(string.Join('.', labels[skipped..]))) is not null);
    }

    private RangeTable? GetTable(string name) => _files.TryGetValue(name, out var file) ? file.Table : null;
}
