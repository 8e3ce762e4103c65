using System.Collections.Concurrent;
using System.Collections.Frozen;

namespace Ecom.Import.Tables;

/// <summary>Time zones as programs name them: "CET", "Europe/Berlin", "Eastern Time", "London".</summary>
public static class ZoneNames
{
    // Hours from UTC.
    private static readonly FrozenDictionary<string, double> _short = new Dictionary<string, double>
    {
        ["Z"] = 0, ["UTC"] = 0, ["GMT"] = 0, ["WET"] = 0, ["WEST"] = 1, ["BST"] = 1, ["CET"] = 1, ["CEST"] = 2,
        ["MEZ"] = 1, ["MESZ"] = 2, ["EET"] = 2, ["EEST"] = 3, ["MSK"] = 3, ["SAST"] = 2, ["EST"] = -5, ["EDT"] = -4,
        ["CST"] = -6, ["CDT"] = -5, ["MST"] = -7, ["MDT"] = -6, ["PST"] = -8, ["PDT"] = -7, ["AKST"] = -9,
        ["AKDT"] = -8, ["HST"] = -10, ["BRT"] = -3, ["JST"] = 9, ["KST"] = 9, ["SGT"] = 8, ["HKT"] = 8, ["AWST"] = 8,
        ["ACST"] = 9.5, ["ACDT"] = 10.5, ["AEST"] = 10, ["AEDT"] = 11, ["NZST"] = 12, ["NZDT"] = 13,
        ["IST"] = 5.5,
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    private static readonly FrozenDictionary<string, string> _regions = new Dictionary<string, string>
    {
        ["Atlantic Time"] = "America/Halifax", ["Eastern Time"] = "America/New_York",
        ["Central Time"] = "America/Chicago", ["Mountain Time"] = "America/Denver",
        ["Pacific Time"] = "America/Los_Angeles", ["Arizona"] = "America/Phoenix", ["Alaska"] = "America/Anchorage",
        ["Hawaii"] = "Pacific/Honolulu",
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    // By id and by the city in it.
    private static readonly Lazy<FrozenDictionary<string, TimeZoneInfo>> _system = new(() =>
        TimeZoneInfo.GetSystemTimeZones()
            .SelectMany(zone => new[] { zone.Id[(zone.Id.LastIndexOf('/') + 1)..].Replace('_', ' '), zone.Id }
                .Select(name => KeyValuePair.Create(name, zone)))
            .ToFrozenDictionary(StringComparer.OrdinalIgnoreCase));

    private static readonly ConcurrentDictionary<string, TimeZoneInfo> _found = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the time zone with a name; null if it is unknown.</summary>
    /// <param name="name">What follows a time of day.</param>
    /// <param name="own">The zone of times that name none.</param>
    public static TimeZoneInfo? Find(ReadOnlySpan<char> name, TimeZoneInfo own)
    {
        // IST is India's time, except in the two other countries that use this name.
        if (name is "" or "Uhr" or "hs." || (name is "IST" && own.Id is "Europe/Dublin" or "Asia/Jerusalem"))
        {
            return own;
        }

        name = name.IndexOf('(') is > 0 and var note ? name[..note].Trim() : name;
        if (!_found.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(name, out var zone)
            && Resolve(name.ToString()) is { } found)
        {
            _found[name.ToString()] = zone = found;
        }

        return zone;
    }

    private static TimeZoneInfo? Resolve(string name) =>
        _short.TryGetValue(name, out var hours)
            ? TimeZoneInfo.CreateCustomTimeZone(name, TimeSpan.FromHours(hours), name, name)
            : _system.Value.GetValueOrDefault(_regions.GetValueOrDefault(name, name));
}
