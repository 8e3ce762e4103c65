using System.Text.Json;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Backup;

/// <summary>
/// Describes the contents of a backup. It is written last, so a folder without it is not a complete backup.
/// </summary>
internal sealed record BackupManifest
{
    public const string FileName = "manifest.json";

    /// <summary>Folder of the database, as <c>pg_dump</c> writes it.</summary>
    public const string Database = "database";

    /// <summary>Folder of the installation's own files.</summary>
    public const string Files = "files";

    private const int NewestFormat = 1;

    public int Format { get; init; } = NewestFormat;

    /// <summary>The time of the snapshot.</summary>
    public required DateTimeOffset TakenAt { get; init; }

    /// <summary>The number of events in the raw log.</summary>
    public required long Events { get; init; }

    /// <summary>
    /// The position of the newest event, as a cursor of <c>GET /v1/log</c>; null if the log is empty.
    /// </summary>
    public required string? LogPosition { get; init; }

    /// <summary>The database that was saved, after which the owners of its tables are named.</summary>
    public string SourceDatabase { get; init; } = DatabaseName.Default;

    /// <summary>The id of the installation that took the backup; null before version 1.3.</summary>
    public string? Installation { get; init; }

    /// <summary>Major version of the server.</summary>
    public required int PostgresVersion { get; init; }

    /// <summary>The size of the tables on the server, without indexes.</summary>
    public required long TableBytes { get; init; }

    /// <summary>The applied migrations, by schema.</summary>
    public required IReadOnlyDictionary<string, IReadOnlyList<string>> Migrations { get; init; }

    /// <summary>The fingerprint of the privacy key. The key cannot be derived from it.</summary>
    public required string PrivacyKey { get; init; }

    /// <summary>The roles that were granted access, such as that of a BI tool. A restore needs them.</summary>
    public IReadOnlyList<string> Grantees { get; init; } = [];

    public IReadOnlyList<StoredFile> Contents { get; init; } = [];

    /// <summary>Returns a warning if neither the tables nor the files can hold the models; otherwise null.</summary>
    public string? DescribeMissingModels() =>
        Migrations.TryGetValue("training", out var applied) && !applied.Contains("007_artefact_chunks.sql")
        && !Contents.Any(file => file.Path.StartsWith($"{Files}/{InstanceFiles.Training}/", StringComparison.Ordinal))
            ? "The backup has no model files. Before version 1.2, Compose keeps them only in the volume \"training\", "
                + "so keep a copy of that volume with the backup."
            : null;

    public async Task WriteAsync(string folder, CancellationToken cancellation) =>
        await File.WriteAllTextAsync(Path.Combine(folder, FileName), IndentedJson.Write(this), cancellation);

    /// <summary>Reads the manifest without verifying the backup. Returns null if it is missing or damaged.</summary>
    public static BackupManifest? Find(string folder)
    {
        try
        {
            return IndentedJson.Read<BackupManifest>(File.ReadAllText(Path.Combine(folder, FileName)));
        }
        catch (Exception failure) when (failure is FileNotFoundException or JsonException)
        {
            return null;
        }
    }

    /// <summary>
    /// Reads the manifest and verifies that the backup is complete and that this release can restore it.
    /// </summary>
    /// <exception cref="SetupException">The backup is incomplete, damaged or from a newer release.</exception>
    public static async Task<BackupManifest> ReadAsync(
        string folder, Action<string> report, CancellationToken cancellation)
    {
        var path = Path.Combine(folder, FileName);
        BackupManifest manifest;
        try
        {
            manifest = IndentedJson.Read<BackupManifest>(await File.ReadAllTextAsync(path, cancellation))!;
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new SetupException(Directory.Exists(folder)
                ? $"{folder} is not a complete backup: it has no {FileName}."
                : $"There is no folder {folder}.");
        }
        catch (UnauthorizedAccessException exception)
        {
            throw new SetupException($"This user may not read {folder}. Change its owner with chown -R.", exception);
        }
        catch (JsonException exception)
        {
            throw new SetupException($"{path} is damaged: {exception.Message}", exception);
        }

        manifest.RequireSupported();
        report($"checking {manifest.Contents.Count:N0} files, {manifest.Contents.Sum(file => file.Bytes) / 1e6:N0} MB");
        foreach (var file in manifest.Contents)
        {
            if (await file.VerifyAsync(folder, cancellation) is { } error)
            {
                throw new SetupException($"The backup {folder} cannot be used: {error}. Nothing was changed.");
            }
        }

        return manifest;
    }

    private void RequireSupported()
    {
        var newer = Migrations.SelectMany(schema => schema.Value).Except(KnownMigrations()).ToArray();
        if (Format > NewestFormat || newer.Length > 0)
        {
            throw new SetupException(
                "The backup is from a newer release. Restore it with that release or a later one."
                + (newer.Length > 0 ? $" Unknown migrations: {string.Join(", ", newer)}." : ""));
        }
    }

    private static IEnumerable<string> KnownMigrations() =>
        typeof(BackupManifest).Assembly.GetManifestResourceNames().Select(name => Path.GetFileName(name));
}
