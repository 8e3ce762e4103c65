using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Ecom.Cli.Backup;

/// <summary>
/// The secrets that are stored outside a backup: the key for hashing personal data, and the plain-text API keys.
/// </summary>
internal sealed record BackupSecrets
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private static readonly JsonSerializerOptions _json = new(JsonSerializerDefaults.Web) { WriteIndented = true };

    public required string PrivacyKey { get; init; }

    /// <summary>The API keys, by client.</summary>
    public required IReadOnlyDictionary<string, string> ApiKeys { get; init; }

    /// <summary>Returns the default path of the secrets file, next to the backup.</summary>
    public static string GetPath(string backup) => backup + ".secrets.json";

    /// <summary>Returns a hash that identifies a key without revealing it.</summary>
    public static string Fingerprint(string privacyKey) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"fingerprint of {privacyKey}")))[..16];

    /// <exception cref="SetupException">The file cannot be read or belongs to another backup.</exception>
    public static async Task<BackupSecrets> ReadAsync(
        string path, BackupManifest backup, CancellationToken cancellation)
    {
        try
        {
            var secrets = JsonSerializer.Deserialize<BackupSecrets>(
                await File.ReadAllTextAsync(path, cancellation), _json)!;
            return Fingerprint(secrets.PrivacyKey) == backup.PrivacyKey
                ? secrets
                : throw new SetupException($"{path} belongs to another shop: its privacy key is not the backup's.");
        }
        catch (Exception failure) when (failure is IOException or JsonException or UnauthorizedAccessException)
        {
            throw new SetupException($"The secrets in {path} cannot be read: {failure.Message}", failure);
        }
    }

    /// <summary>Writes a new file that only its owner reads.</summary>
    public void Write(string path)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            UnixCreateMode = OwnerOnly,
        };
        using var writer = new StreamWriter(path, options);
        writer.Write(JsonSerializer.Serialize(this, _json));
    }
}
