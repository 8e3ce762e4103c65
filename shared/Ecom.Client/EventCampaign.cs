namespace Ecom.Client;

/// <summary>The marketing campaign that brought a visitor.</summary>
public sealed record EventCampaign
{
    /// <summary>The name of the campaign (<c>utm_campaign</c>), for example "winter".</summary>
    public string? Name { get; init; }

    /// <summary>The source of the traffic (<c>utm_source</c>), for example "newsletter".</summary>
    public string? Source { get; init; }

    /// <summary>The kind of channel (<c>utm_medium</c>), for example "email".</summary>
    public string? Medium { get; init; }

    /// <summary>The paid search keyword (<c>utm_term</c>).</summary>
    public string? Term { get; init; }

    /// <summary>The advertisement or link that was clicked (<c>utm_content</c>).</summary>
    public string? Content { get; init; }
}
