using System.Text.Json.Serialization;

namespace Ecom.Client;

/// <summary>Where an event came from.</summary>
public sealed record EventContext
{
    /// <summary>The visitor's IP address; the platform keeps a keyed hash of it only.</summary>
    public string? Ip { get; init; }

    /// <summary>The visitor's user agent; marks robots.</summary>
    public string? UserAgent { get; init; }

    /// <summary>Session of the storefront.</summary>
    public string? SessionId { get; init; }

    /// <summary>Device of the storefront.</summary>
    public EventDevice? Device { get; init; }

    /// <summary>ISO 3166 country of the address, if the storefront or its proxy knows it.</summary>
    public string? Country { get; init; }

    /// <summary>The campaign; it takes precedence over the parameters of the page's URL.</summary>
    public EventCampaign? Campaign { get; init; }

    /// <summary>The page and its referrer.</summary>
    public EventPage? Page { get; init; }

    /// <summary>Part of a history import: changes state, raises no alert and no webhook.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Backfill { get; init; }
}
