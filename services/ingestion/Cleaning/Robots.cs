using System.Text.RegularExpressions;

namespace Ecom.Ingestion.Cleaning;

/// <summary>
/// Detects bots by their user agent. Their events are stored and flagged, but excluded from training and counts.
/// </summary>
internal static partial class Robots
{
    public static bool IsRobot(string? userAgent) => userAgent is not null && Known().IsMatch(userAgent);

    // Cubot is a phone brand, not a bot.
    [GeneratedRegex(
        @"(?<!\bcu)bot\b|crawl|spider|slurp|headless|phantomjs|selenium|puppeteer|playwright|scrapy|python-requests"
        + @"|curl/|wget/|facebookexternalhit|mediapartners|lighthouse|pingdom|uptime",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Known();
}
