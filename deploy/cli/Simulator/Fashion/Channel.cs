namespace Ecom.Cli.Simulator.Fashion;

/// <summary>A marketing channel.</summary>
/// <param name="Source">The site that the visitor comes from, or "direct".</param>
/// <param name="Medium">The kind of traffic.</param>
/// <param name="Campaign">The campaign in the link, or null if the link has no UTM parameters.</param>
/// <param name="Share">Its share of the visits. Visitors without marketing consent get no newsletter.</param>
/// <param name="CheckoutChance">The probability that a visitor with a cart starts the checkout.</param>
public sealed record Channel(string Source, string Medium, string? Campaign, double Share, double CheckoutChance)
{
    /// <summary>Visits without a referrer.</summary>
    public static Channel Direct { get; } = new("direct", "none", null, 0.15, 0.75);

    /// <summary>All channels.</summary>
    public static IReadOnlyList<Channel> All { get; } =
    [
        Direct,
        new("search", "organic", null, 0.2, 0.65),
        new("search", "cpc", "shopping-ads", 0.25, 0.7),
        new("social", "paid_social", "new-looks", 0.15, 0.35),
        new("newsletter", "email", "weekly", 0.2, 0.85),
        new("styleblog", "referral", null, 0.05, 0.55),
    ];

    internal string? Referrer => this == Direct ? null : $"https://{Source}.example/";

    internal string Query =>
        Campaign is null ? "" : $"?utm_source={Source}&utm_medium={Medium}&utm_campaign={Campaign}";
}
