using System.Text.RegularExpressions;
using Ecom.Shops.Cleaning;

namespace Ecom.Analytics.Visits;

/// <summary>Shortens the text that visitors control, and removes personal data from it.</summary>
internal static partial class VisitText
{
    private const int MaxLength = 100;
    private const int MaxPathLength = 200;

    public static string CleanCampaign(string name) =>
        CleanText.Truncate(EmailHash().Replace(name, "[email]"), MaxLength);

    public static string CleanTerm(string query)
    {
        var term = Spaces().Replace(query, " ").Trim().Replace('İ', 'i').ToLowerInvariant();
        return CleanText.Truncate(CardOrPhone().Replace(Email().Replace(term, "[email]"), "[number]"), MaxLength);
    }

    public static string CleanPath(string path)
    {
        path = OriginOrQuery().Replace(path, "");
        path = PersonalPage().Replace(CleanText.Clean(Uri.UnescapeDataString(path)) ?? "", "$1");
        var segments = path.Split('/', StringSplitOptions.RemoveEmptyEntries)
            .Select(segment => Token().IsMatch(segment) || Email().IsMatch(segment) ? "*" : segment);
        return CleanText.Truncate($"/{string.Join('/', segments)}", MaxPathLength);
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();

    [GeneratedRegex(@"[^\s@]+(@|%40)[^\s@]*\p{L}[^\s@]*")]
    private static partial Regex Email();

    // Ingestion replaces an address in a campaign with its hash, which still identifies the person.
    [GeneratedRegex("[0-9a-f]{32,}")]
    private static partial Regex EmailHash();

    // Barcodes, which people do search for, stay unless they start with 0 like a phone number.
    [GeneratedRegex(
        @"[0-9]([ .-]?[0-9]){13,}|\+[0-9]([ ()/.-]{0,2}[0-9]){7,}"
        + @"|\(?(?<!\w-?)(0([ ()/.-]{0,2}[0-9]){8,}|[0-9]{3}[ ).-]{1,2}[0-9]{3}[ .-][0-9]{4})\b")]
    private static partial Regex CardOrPhone();

    [GeneratedRegex("^https?://[^/?#]*|[?#;].*", RegexOptions.Singleline)]
    private static partial Regex OriginOrQuery();

    [GeneratedRegex(
        "((?:^|/)(?:checkouts?|orders?|order-(?:received|pay|status)|(?:my-)?account|customers?|users?|cart|gift_cards"
        + "|invoices?|unsubscribe|verify|confirm|activate|reset|password|reset-password|password-reset))/.*",
        RegexOptions.IgnoreCase)]
    private static partial Regex PersonalPage();

    // A UUID, a long run of letters with digits, or Base64. The words of a product's address are shorter.
    [GeneratedRegex(
        "(?i:[0-9a-f]{8}(-[0-9a-f]{4}){3})|(?=[A-Za-z]*[0-9])[A-Za-z0-9]{20}|^(?=.{20})(?>.*?[a-z][A-Z]){4}")]
    private static partial Regex Token();
}
