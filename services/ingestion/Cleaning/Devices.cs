using System.Text.RegularExpressions;

namespace Ecom.Ingestion.Cleaning;

/// <summary>What somebody holds in their hands, by the user agent.</summary>
internal static partial class Devices
{
    /// <summary>"mobile", "tablet" or "desktop"; null without a user agent.</summary>
    public static string? KindOf(string? userAgent) => userAgent switch
    {
        null => null,
        _ when Tablet().IsMatch(userAgent) => "tablet",
        _ when Mobile().IsMatch(userAgent) => "mobile",
        _ => "desktop",
    };

    /// <summary>The kind that a sender names, in any case; null if it is not one of the three.</summary>
    public static string? Named(string? category) =>
        category?.ToLowerInvariant() is ("mobile" or "tablet" or "desktop") and var kind ? kind : null;

    // A browser on Android that does not say "Mobile" is on a tablet. Apps never say it.
    [GeneratedRegex(
        "ipad|tablet|kindle|silk/|^mozilla.*android(?!.*mobile)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Tablet();

    [GeneratedRegex("mobi|iphone|ipod|android", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Mobile();
}
