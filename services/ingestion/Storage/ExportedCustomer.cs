using System.Text.Json;
using System.Text.Json.Serialization;

namespace Ecom.Ingestion.Storage;

/// <summary>The customer's master data; what is hashed says nothing to a person and is left out.</summary>
internal sealed record ExportedCustomer
{
    public required string? Country { get; init; }

    public required string? Region { get; init; }

    public required string? City { get; init; }

    /// <summary>The four-digit year of birth.</summary>
    public required int? BirthYear { get; init; }

    public required string? Gender { get; init; }

    [JsonIgnore]
    public string TraitsJson { get; init; } = "{}";

    /// <summary>The shop's own traits by name.</summary>
    public IReadOnlyDictionary<string, string> Traits =>
        JsonSerializer.Deserialize<Dictionary<string, string>>(TraitsJson)!;

    public required string? EmailDomain { get; init; }

    public required DateTimeOffset? RegisteredAt { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }
}
