using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Cli.Backup;

/// <summary>
/// What belongs to a backup and must not lie in it: the key that personal data is hashed with, and API keys in clear
/// text.
/// </summary>
internal sealed record BackupSecrets
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private static readonly JsonSerializerOptions _json = new(JsonSerializerDefaults.Web) { WriteIndented = true };

    public required string PrivacyKey { get; init; }

    /// <summary>By client.</summary>
    public required IReadOnlyDictionary<string, string> ApiKeys { get; init; }

    /// <summary>Where they are, unless another file is named: next to the backup.</summary>
    public static string PathFor(string backup) => backup + ".secrets.json";

    /// <summary>A text that tells one key from another, and from which the key cannot be had.</summary>
    public static string Fingerprint(string privacyKey) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"fingerprint of {privacyKey}")))[..16];

    public static BackupSecrets Of(InstanceDirectory instance) => new()
    {
        PrivacyKey = instance.Secret(ServiceEnvironment.PrivacyKey),
        ApiKeys = ApiKeyFile.Read(instance),
    };

    /// <exception cref="SetupException">It cannot be read, or belongs to another backup.</exception>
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
        catch (Exception failure) when (failure is IOException or JsonException)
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

    /// <summary>Gives them to an instance, in the place of its own.</summary>
    public void Restore(InstanceDirectory instance)
    {
        // The privacy key last: a repeated restore takes it as the sign that the secrets are there.
        ApiKeyFile.Restore(instance, ApiKeys);
        instance.SetSecret(ServiceEnvironment.PrivacyKey, PrivacyKey);
    }
}
