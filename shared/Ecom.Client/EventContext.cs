using System.Text.Json.Serialization;

namespace Ecom.Client;

/// <summary>Where an event came from.</summary>
public sealed record EventContext
{
    /// <summary>The visitor's IP address. The platform stores only a keyed hash of it.</summary>
    public string? Ip { get; init; }

    /// <summary>The visitor's user agent, used to detect bots.</summary>
    public string? UserAgent { get; init; }

    /// <summary>The storefront's session id.</summary>
    public string? SessionId { get; init; }

    /// <summary>The visitor's device.</summary>
    public EventDevice? Device { get; init; }

    /// <summary>ISO 3166 country of the address, if the storefront or its proxy knows it.</summary>
    public string? Country { get; init; }

    /// <summary>The campaign; it takes precedence over the parameters of the page's URL.</summary>
    public EventCampaign? Campaign { get; init; }

    /// <summary>The page and its referrer.</summary>
    public EventPage? Page { get; init; }

    /// <summary>
    /// Whether the event is part of a history import. Such events update state but trigger no alerts or webhooks.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Backfill { get; init; }
}
