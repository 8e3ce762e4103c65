using System.Text.RegularExpressions;
using Ecom.Contracts;

namespace Ecom.Analytics.Visits;

/// <summary>Where a visitor came from. The channels follow the default channel group of Google Analytics 4.</summary>
internal readonly partial record struct TrafficSource(string Channel, string Campaign)
{
    // A site's name matches on its own, as in utm_source, and as a host under any country's domain.
    private const string Domain = @"(\.(com?\.)?[a-z]+)?$";

    public static IReadOnlyList<string> Channels { get; } =
    [
        "affiliates", "audio", "cross_network", "direct", "display", "email", "organic_search", "organic_shopping",
        "organic_social", "organic_video", "paid_other", "paid_search", "paid_shopping", "paid_social", "paid_video",
        "push", "referral", "sms", "unassigned",
    ];

    public static TrafficSource Direct { get; } = new("direct", "");

    /// <summary>A link without a campaign on a site of no known kind, which may be the shop itself.</summary>
    public static TrafficSource Referral { get; } = new("referral", "");

    /// <summary>Returns what an order says about its own origin. Both parts are empty if it says nothing.</summary>
    public static TrafficSource FromOrder(Source source)
    {
        var found = From(source.Campaign, source.ReferrerHost);
        return source.Campaign is null && (found == Direct || found == Referral) ? new("", "") : found;
    }

    public static TrafficSource From(MarketingCampaign? campaign, string? referrerHost)
    {
        var name = VisitText.CleanCampaign(RemovePlaceholder(campaign?.Name));
        var medium = RemovePlaceholder(campaign?.Medium).ToLowerInvariant();
        var source = RemovePlaceholder(campaign?.Source ?? referrerHost).ToLowerInvariant();
        var isUntagged = name == "" && medium is "" or "referral";
        if (isUntagged && (source == "" || PaymentOrSignIn().IsMatch(source)))
        {
            return Direct;
        }

        var fallback = campaign is null || medium is "referral" or "app" or "link" ? Referral.Channel : "unassigned";
        return new(FindChannel(source, medium, name) ?? fallback, name);
    }

    private static string? FindChannel(string source, string medium, string name) => medium switch
    {
        _ when name.Contains("cross-network", StringComparison.OrdinalIgnoreCase) => "cross_network",
        _ when PaidMedium().IsMatch(medium) =>
            ShoppingCampaign().IsMatch(name) ? "paid_shopping"
            : FindSiteKind(source) is { } kind ? $"paid_{kind}"
            : medium.Contains("social", StringComparison.Ordinal) ? "paid_social"
            : medium == "cpm" ? "display"
            : "paid_other",
        "display" or "banner" or "expandable" or "interstitial" => "display",
        "affiliate" => "affiliates",
        "audio" => "audio",
        _ when medium == "sms" || source == "sms" => "sms",
        _ when Email().IsMatch(medium) || Email().IsMatch(source) => "email",
        _ when FindSiteKind(source) is { } kind => $"organic_{kind}",
        _ when medium == "sm" || medium.StartsWith("social", StringComparison.Ordinal) => "organic_social",
        _ when medium.Contains("video", StringComparison.Ordinal) => "organic_video",
        "organic" => "organic_search",
        _ => PushMedium().IsMatch(medium) ? "push" : null,
    };

    private static string? FindSiteKind(string source) =>
        ShoppingSite().IsMatch(source) ? "shopping"
        : SearchSite().IsMatch(source) ? "search"
        : SocialSite().IsMatch(source) ? "social"
        : VideoSite().IsMatch(source) ? "video"
        : null;

    // Exports of other analytics tools have these where a link had no parameter.
    private static string RemovePlaceholder(string? text) =>
        text is null or "(direct)" or "direct" or "(none)" or "none" or "(not set)" or "(organic)" or "(referral)"
            ? ""
            : text;

    [GeneratedRegex("cp|^ppc$|^retargeting$|^paid")]
    private static partial Regex PaidMedium();

    [GeneratedRegex("push$|mobile|notification")]
    private static partial Regex PushMedium();

    [GeneratedRegex("([^a-df-z]|^)shop|shopping", RegexOptions.IgnoreCase)]
    private static partial Regex ShoppingCampaign();

    [GeneratedRegex(@"^(e[-_ ]?mail|newsletter|klaviyo|com\.google\.android\.gm)$|^(mail|webmail|outlook)\.")]
    private static partial Regex Email();

    [GeneratedRegex(@"(^|\.)(amazon|ebay|etsy|walmart|alibaba|idealo|pricerunner|kelkoo|shopping\.google)" + Domain)]
    private static partial Regex ShoppingSite();

    [GeneratedRegex(@"(^|\.)search(\.|$)|googlequicksearchbox$|^(www\.|m\.|cn\.)?"
        + "(google|adwords|bing|yahoo|duckduckgo|ecosia|baidu|yandex|naver|qwant|startpage|seznam|sogou)" + Domain)]
    private static partial Regex SearchSite();

    [GeneratedRegex(@"^(t\.co|x\.com|lnkd\.in|x|ig|meta)$|(^|\.)"
        + "(facebook|fb|instagram|pinterest|tiktok|twitter|linkedin|reddit|snapchat|threads|whatsapp|bsky|vk)"
        + Domain)]
    private static partial Regex SocialSite();

    [GeneratedRegex(@"(^|\.)(youtube|youtu|vimeo|twitch|dailymotion)" + Domain)]
    private static partial Regex VideoSite();

    [GeneratedRegex(@"^(3ds|3dsecure|acs)\.|^shop\.app$|(^|\.)(paypal|stripe|klarna|adyen|mollie|afterpay|clearpay"
        + "|affirm|sofort|worldpay|sagepay|opayo|braintreegateway|cardinalcommerce|arcot|payu|razorpay|myshopify"
        + @"|(pay|payments|checkout|accounts|appleid)\.(google|amazon|apple|shopify))" + Domain)]
    private static partial Regex PaymentOrSignIn();
}
