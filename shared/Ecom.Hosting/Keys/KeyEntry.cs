using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Ecom.Hosting.Keys;

/// <summary>An unvalidated entry of the key file.</summary>
internal sealed record KeyEntry
{
    // Older key files don't give the services' own keys the scope "service", nor ingestion's the scope "privacy".
    private static readonly string[] _services =
        ["ingestion", "feature-store", "training", "recommendation", "forecasting", "profiling", "fraud", "console"];

    public string? Client { get; init; }

    public string? Sha256 { get; init; }

    public IReadOnlyList<string>? Scopes { get; init; }

    public DateTime? ExpiresAt { get; init; }

    public int? RequestsPerSecond { get; init; }

    public int? VisitorRequestsPerSecond { get; init; }

    public IReadOnlyList<string>? Origins { get; init; }

    [JsonExtensionData]
    public Dictionary<string, JsonElement> UnknownFields { get; init; } = [];

    /// <summary>Parses an entry and reports each of its errors.</summary>
    /// <returns>Null if an error makes the key unusable.</returns>
    public static StoredKey? Read(JsonElement json, Action<string> report)
    {
        string? error;
        try
        {
            var entry = json.Deserialize<KeyEntry>(JsonSerializerOptions.Web) ?? new KeyEntry();
            error = entry.FindError();
            if (error is null)
            {
                return entry.ToKey(report);
            }
        }
        catch (JsonException invalid)
        {
            error = invalid.Path is ['$', '.', .. var name] ? $"{name} has an invalid value" : "it is not an object";
        }

        report($"{error}, so its key is rejected");
        return null;
    }

    private string? FindError() =>
        Client is null ? "client is missing"
        : Sha256?.Length != 2 * SHA256.HashSizeInBytes || !Sha256.All(char.IsAsciiHexDigit)
            ? "sha256 must be 64 hexadecimal digits"
        : Scopes is null || Scopes.Any(scope => scope is null) ? "scopes must be a list of strings"
        : Origins?.Any(origin => origin is null) == true ? "origins must be a list of strings"
        : RequestsPerSecond < 1 ? "requestsPerSecond must be at least 1"
        : VisitorRequestsPerSecond < 1 ? "visitorRequestsPerSecond must be at least 1"
        : null;

    // A key with further scopes is one of the shop's that only has a service's name.
    private string[] GetImpliedScopes() =>
        Client == "ingestion" && Scopes!.All(scope => scope is Hosting.Keys.Scopes.Service or Hosting.Keys.Scopes.Read)
            ? [Hosting.Keys.Scopes.Service, Hosting.Keys.Scopes.Privacy]
        : Client == "forecasting" && Scopes!.All(scope => scope is Hosting.Keys.Scopes.Service)
            ? [Hosting.Keys.Scopes.Service, Hosting.Keys.Scopes.Read]
        : _services.Contains(Client) ? [Hosting.Keys.Scopes.Service]
        : [];

    private StoredKey ToKey(Action<string> report)
    {
        foreach (var name in UnknownFields.Keys)
        {
            report($"the unknown field \"{name}\" is ignored");
        }

        foreach (var scope in Scopes!.Except(Hosting.Keys.Scopes.All))
        {
            report($"the unknown scope \"{scope}\" is ignored");
        }

        foreach (var origin in Origins?.Where(origin => !StoredKey.IsOrigin(origin)) ?? [])
        {
            report($"\"{origin}\" is not an origin like https://shop.example");
        }

        if (Origins?.Contains(StoredKey.SandboxOrigin) == true && !StoredKey.AllowsSandbox(Scopes!))
        {
            report("the origin \"null\" is ignored, because the key has a scope other than collect");
        }

        return new StoredKey
        {
            Name = Client!,
            Sha256 = Sha256!.ToLowerInvariant(),
            Scopes = [.. Scopes!.Union(GetImpliedScopes())],
            FromFile = true,
            ExpiresAt = ExpiresAt is { Kind: DateTimeKind.Unspecified } withoutOffset
                ? DateTime.SpecifyKind(withoutOffset, DateTimeKind.Utc)
                : ExpiresAt,
            RequestsPerSecond = RequestsPerSecond,
            VisitorRequestsPerSecond = VisitorRequestsPerSecond,
            Origins = Origins?.ToArray(),
        };
    }
}
