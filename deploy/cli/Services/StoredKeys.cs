using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Services;

/// <summary>Asks the console of a local instance which API keys were rotated, revoked or have expired.</summary>
internal static class StoredKeys
{
    /// <summary>Returns by hash whether a key is active. Active keys of the key file are left out.</summary>
    public static async Task<Dictionary<string, bool>> ReadAsync(
        InstanceDirectory instance, CancellationToken cancellation)
    {
        // Unlike the admin key, a service's key cannot be revoked in the console.
        using var client = new SystemClient(instance, ApiKeyFile.Read(instance)["fraud"]);
        var now = TimeProvider.System.GetUtcNow();
        return (await client.GetAsync<Key[]>("console", "/v1/shared-settings/keys", cancellation))
            .Where(key => !(key.FromFile && IsActive(key)))
            .ToDictionary(key => key.Sha256, IsActive);

        bool IsActive(Key key) => key.RevokedAt is null && !(key.ExpiresAt <= now);
    }

    private sealed record Key(string Sha256, bool FromFile, DateTimeOffset? ExpiresAt, DateTimeOffset? RevokedAt);
}
