using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Backup;

/// <summary>
/// The secrets that are stored outside a backup: the privacy key, the plain-text API keys and the saved settings.
/// </summary>
internal sealed record BackupSecrets
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    public required string PrivacyKey { get; init; }

    /// <summary>The API keys, by client.</summary>
    public required IReadOnlyDictionary<string, string> ApiKeys { get; init; }

    /// <summary>The services' settings that <c>./ecom up</c> has saved, unless the backup itself has them.</summary>
    public Dictionary<string, string> Settings { get; init; } = [];

    /// <summary>Returns the path next to a backup, where a restore also looks for its secrets.</summary>
    public static string GetPath(string backup) => backup + ".secrets.json";

    /// <summary>Returns the path of a backup's file in a folder of secrets. Renaming the backup keeps it.</summary>
    public static string GetPath(string folder, BackupManifest backup) => Path.Combine(
        folder,
        FormattableString.Invariant($"{backup.TakenAt.UtcDateTime:yyyyMMddTHHmmss.fffZ}-{backup.PrivacyKey}.json"));

    /// <summary>Finds a backup's file in a folder of secrets or next to the backup. Returns null otherwise.</summary>
    public static string? Find(string? folder, string backup, BackupManifest manifest) =>
        new[] { folder is null ? null : GetPath(folder, manifest), GetPath(backup) }.FirstOrDefault(File.Exists);

    /// <summary>Returns a hash that identifies a key without revealing it.</summary>
    public static string Fingerprint(string privacyKey) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"fingerprint of {privacyKey}")))[..16];

    /// <exception cref="SetupException">The file cannot be read or belongs to another backup.</exception>
    public static async Task<BackupSecrets> ReadAsync(
        string path, BackupManifest backup, CancellationToken cancellation)
    {
        try
        {
            var secrets = IndentedJson.Read<BackupSecrets>(await File.ReadAllTextAsync(path, cancellation))!;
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
        Directory.CreateDirectory(Path.GetDirectoryName(path)!, OwnerOnly | UnixFileMode.UserExecute);
        using var writer = new StreamWriter(path, options);
        writer.Write(IndentedJson.Write(this));
    }
}
