using System.Text.RegularExpressions;

namespace Ecom.Ingestion.Cleaning;

/// <summary>Determines the kind of device from the user agent.</summary>
internal static partial class Devices
{
    /// <summary>Returns "mobile", "tablet" or "desktop", or null without a user agent.</summary>
    public static string? FromUserAgent(string? userAgent) => userAgent switch
    {
        null => null,
        _ when Tablet().IsMatch(userAgent) => "tablet",
        _ when Mobile().IsMatch(userAgent) => "mobile",
        _ => "desktop",
    };

    /// <summary>
    /// Parses a device kind provided by the sender, ignoring case. Returns null if it is not one of the three kinds.
    /// </summary>
    public static string? Parse(string? category) =>
        category?.ToLowerInvariant() is ("mobile" or "tablet" or "desktop") and var kind ? kind : null;

    // An Android browser without "Mobile" in its user agent is on a tablet. Apps never include that word.
    [GeneratedRegex(
        "ipad|tablet|kindle|silk/|^mozilla.*android(?!.*mobile)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Tablet();

    [GeneratedRegex("mobi|iphone|ipod|android", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Mobile();
}
