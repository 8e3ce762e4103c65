using System.Security.Cryptography;
using System.Text;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Services;

/// <summary>One accepted key, as the services read it.</summary>
internal sealed record HashedKey
{
    public required string Client { get; init; }

    /// <summary>Hexadecimal SHA-256 of the key's UTF-8.</summary>
    public required string Sha256 { get; init; }

    public required IReadOnlyList<string> Scopes { get; init; }

    /// <summary>Null: the services' own default.</summary>
    public int? RequestsPerSecond { get; init; }

    /// <summary>Of each address that sends with a public key; null: the services' own default.</summary>
    public int? VisitorRequestsPerSecond { get; init; }

    /// <summary>Whose pages may use it; null if it is not for pages.</summary>
    public IReadOnlyList<string>? Origins { get; init; }
}

internal sealed record HashedKeys
{
    public IReadOnlyList<HashedKey> Keys { get; init; } = [];
}

/// <summary>Makes API keys: hashed for the services, in clear text for the owner of the instance.</summary>
internal static class ApiKeyFile
{
    /// <summary>Client whose key the services send their traces, metrics and logs with.</summary>
    public const string Telemetry = "telemetry";

    private const string Pages = "browser";
    private const string HashedFile = "config/keys.json";
    private const string ClearFile = "secrets/keys.json";

    // Bulk senders are not to be held back by the limit that protects a shop's front.
    private const int BulkRequestsPerSecond = 100_000;

    // The owner adds the shop's address.
    private static readonly string[] _ownMachine = ["http://localhost:*", "http://127.0.0.1:*"];

    private static readonly (string Client, string[] Scopes, int? RequestsPerSecond)[] _clients =
    [
        ("storefront", ["ingest", "read"], null),
        (Pages, ["collect"], null),
        ("checkout", ["assess"], null),
        ("fraud-team", ["fraud", "read"], null),
        ("ops", ["ops", "read"], null),
        ("admin", ["admin", "ingest", "read", "assess", "fraud", "ops"], null),
        ("importer", ["ingest", "read"], BulkRequestsPerSecond),
        ("simulator", ["ingest", "read"], BulkRequestsPerSecond),
        (Telemetry, ["ingest"], BulkRequestsPerSecond),
        .. ServiceDefinition.All.Select(service => (service.Name, ScopesOf(service), (int?)BulkRequestsPerSecond)),
    ];

    public static string HashedPath(InstanceDirectory instance) => Path.Combine(instance.Root, HashedFile);

    public static string ClearPath(InstanceDirectory instance) => Path.Combine(instance.Root, ClearFile);

    /// <summary>Clear keys by client.</summary>
    public static SortedDictionary<string, string> Read(InstanceDirectory instance) =>
        instance.Load<SortedDictionary<string, string>>(ClearFile) ?? [];

    /// <summary>
    /// Adds the keys that are missing; those that somebody else added stay. A key whose hash was removed is revoked:
    /// its client gets a new one.
    /// </summary>
    /// <returns>Clear keys by client.</returns>
    public static IReadOnlyDictionary<string, string> Ensure(InstanceDirectory instance, Action<string>? report = null)
    {
        var clear = Read(instance);
        var before = instance.Load<HashedKeys>(HashedFile)?.Keys;
        var hashed = before?.ToList() ?? [];
        foreach (var (client, scopes, requestsPerSecond) in _clients)
        {
            if (clear.TryGetValue(client, out var key) && before is not null)
            {
                if (before.Any(known => known.Sha256.Equals(HashOf(key), StringComparison.OrdinalIgnoreCase)))
                {
                    continue;
                }

                report?.Invoke($"the key of {client} was revoked: a new one is in {ClearPath(instance)}");
                clear.Remove(client);
            }

            clear.TryAdd(client, $"{client}-{RandomNumberGenerator.GetHexString(32, lowercase: true)}");
            hashed.Add(new HashedKey
            {
                Client = client,
                Sha256 = HashOf(clear[client]),
                Scopes = scopes,
                RequestsPerSecond = requestsPerSecond,
                Origins = client == Pages ? _ownMachine : null,
            });
        }

        // Written only when something is new: the services reload the file when it changes.
        if (hashed.Count != before?.Count)
        {
            instance.Save(ClearFile, clear);
            instance.Save(HashedFile, new HashedKeys { Keys = hashed });
        }

        return clear;
    }

    /// <summary>Puts clear keys that come from elsewhere in the place of the instance's own.</summary>
    public static void Restore(InstanceDirectory instance, IReadOnlyDictionary<string, string> clear) =>
        instance.Save(ClearFile, clear);

    private static string HashOf(string key) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key)));

    // The console shows and operates what belongs to all the others.
    private static string[] ScopesOf(ServiceDefinition service) => service.Name switch
    {
        "console" => ["read", "fraud", "ops"],
        // The feature store streams whole histories to operators only.
        "training" => ["read", "ops"],
        _ => ["read"],
    };
}
