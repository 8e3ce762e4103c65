using System.Text.Json.Serialization;

namespace Ecom.Contracts;

/// <summary>
/// The session, device and network that a shop event came from. It contains no personal data in plain text.
/// </summary>
/// <remarks>
/// IP addresses, e-mail addresses and card numbers are keyed hashes (hex) computed by ingestion. Null means unknown.
/// </remarks>
public sealed record Source
{
    /// <summary>Session id of the storefront.</summary>
    public string? SessionId { get; init; }

    /// <summary>Device id of the storefront.</summary>
    public string? DeviceId { get; init; }

    /// <summary>Keyed hash of the IP address.</summary>
    public string? IpHash { get; init; }

    /// <summary>Keyed hash of the address's network: /24 of IPv4, /48 of IPv6.</summary>
    public string? IpNetworkHash { get; init; }

    /// <summary>
    /// The two-letter ISO 3166 country of the IP address, as reported by the storefront or its proxy.
    /// </summary>
    public string? IpCountry { get; init; }

    /// <summary>"mobile", "tablet" or "desktop".</summary>
    public string? DeviceKind { get; init; }

    /// <summary>The campaign named in this event. It is not carried over to later events.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public MarketingCampaign? Campaign { get; init; }

    /// <summary>Lower-case host of the referring page, which may be the shop's own.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ReferrerHost { get; init; }

    /// <summary>
    /// Whether the user agent or request rate indicates a bot. Bot events are excluded from training and counts.
    /// </summary>
    public bool IsBot { get; init; }
}
