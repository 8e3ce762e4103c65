namespace Ecom.Client;

/// <summary>The page on which an event happened.</summary>
public sealed record EventPage
{
    /// <summary>The URL of the page; its <c>utm_</c> parameters provide the campaign.</summary>
    public string? Url { get; init; }

    /// <summary>The URL of the referring page; only its host is stored.</summary>
    public string? Referrer { get; init; }
}
