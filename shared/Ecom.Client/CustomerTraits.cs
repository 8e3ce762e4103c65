using System.Text.Json.Serialization;

namespace Ecom.Client;

/// <summary>
/// What a shop knows of a customer, for <see cref="ShopEvent.Identify(string, string, CustomerTraits)"/>.
/// </summary>
/// <remarks>What is null or empty stays as it was.</remarks>
public sealed record CustomerTraits
{
    /// <summary>Year of birth. The platform never keeps a birthday.</summary>
    public int? BirthYear { get; init; }

    /// <summary>"female", "male" or "other".</summary>
    public string? Gender { get; init; }

    /// <summary>ISO 3166 code or English name.</summary>
    public string? Country { get; init; }

    /// <summary>State, county etc.; send it together with the city.</summary>
    public string? Region { get; init; }

    /// <summary>City.</summary>
    public string? City { get; init; }

    /// <summary>E-mail address; the platform keeps a keyed hash and the domain.</summary>
    public string? Email { get; init; }

    /// <summary>When the account was created.</summary>
    public DateTimeOffset? CreatedAt { get; init; }

    /// <summary>What the customer allows, by purpose.</summary>
    public IReadOnlyList<CustomerConsent> Consents { get; init; } = [];

    /// <summary>
    /// The shop's own traits by name: those that the platform's setting <c>Ingestion:Traits</c> names are kept.
    /// </summary>
    public IReadOnlyDictionary<string, object?> Own { get; init; } = new Dictionary<string, object?>();

    internal Dictionary<string, object?> ToValues()
    {
        var values = new Dictionary<string, object?>(Own)
        {
            ["birthYear"] = BirthYear,
            ["gender"] = Gender,
            ["country"] = Country,
            ["region"] = Region,
            ["city"] = City,
            ["email"] = Email,
            ["createdAt"] = CreatedAt,
            ["consents"] = Consents.Count > 0 ? Consents : null,
        };
        return values.Where(value => value.Value is not null).ToDictionary();
    }
}

/// <summary>What a customer said about one purpose. The newest counts.</summary>
/// <param name="Purpose">What for: "marketing", for example.</param>
/// <param name="Granted">False if it was withdrawn.</param>
/// <param name="At">When; null is the time of the event.</param>
public sealed record CustomerConsent(
    [property: JsonPropertyName("purpose")] string Purpose,
    [property: JsonPropertyName("granted")] bool Granted,
    [property: JsonPropertyName("at")] DateTimeOffset? At = null)
{
    /// <summary>Where the customer said so, such as "checkout"; at most 100 characters.</summary>
    [JsonPropertyName("source")]
    public string? Source { get; init; }
}
