using System.Text.Json.Serialization;

namespace Ecom.Api.Ingestion;

/// <summary>A look-up file that is in use.</summary>
public sealed record LookupFile
{
    /// <summary>ip-countries, ip-proxies, card-ranges or disposable-domains.</summary>
    public required string Name { get; init; }

    /// <summary>A checksum of what was read from the file.</summary>
    public required string Version { get; init; }

    /// <summary>The number of networks, card ranges or domains.</summary>
    public required int Entries { get; init; }

    /// <summary>What was read, such as the type of the database or the columns.</summary>
    public required string Description { get; init; }

    /// <summary>When the publisher built the database. Null for text files.</summary>
    public required DateTimeOffset? BuiltAt { get; init; }

    public required DateTimeOffset UploadedAt { get; init; }

    /// <summary>The person or API client that uploaded the file.</summary>
    public required string UploadedBy { get; init; }
}

/// <summary>A value to look up.</summary>
/// <example>{"value": "203.0.113.7"}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record LookupRequest
{
    /// <summary>An IP address, the first six to eight digits of a card, or an e-mail address or domain.</summary>
    public required string? Value { get; init; }
}

/// <summary>The fields that a payment with the value would get. A field is null if no file supplies it.</summary>
public sealed record LookupResult
{
    /// <summary>The ISO 3166 code of the country of the IP address.</summary>
    public string? IpCountry { get; init; }

    /// <summary>Whether the IP address belongs to a proxy, VPN or hosting provider.</summary>
    public bool? IpIsProxy { get; init; }

    /// <summary>The ISO 3166 code of the country that issued the card.</summary>
    public string? CardCountry { get; init; }

    /// <summary>The funding type of the card: credit, debit or prepaid.</summary>
    public string? CardFunding { get; init; }

    /// <summary>The card network, such as visa.</summary>
    public string? CardScheme { get; init; }

    /// <summary>Whether the domain or one of its parents is listed as disposable.</summary>
    public bool? EmailIsDisposable { get; init; }
}
