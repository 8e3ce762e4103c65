using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Cli.Backup;

/// <summary>
/// Saves and restores the server-independent files of an instance: shop settings, accepted keys and models.
/// </summary>
internal static class InstanceFiles
{
    private static readonly string[] _folders = ["config", "storage"];

    /// <summary>Copies them into a folder.</summary>
    public static void Save(InstanceDirectory instance, string folder)
    {
        foreach (var file in _folders.SelectMany(part => ListFiles(instance.Root, part)).Where(IsIncluded))
        {
            try
            {
                Copy(instance.Root, file, folder);
            }
            catch (Exception gone) when (gone is FileNotFoundException or DirectoryNotFoundException)
            {
                // A service deleted the file in the meantime, so it is no longer needed.
            }
        }
    }

    /// <summary>Replaces the files of an instance with the saved ones.</summary>
    /// <param name="folder">The folder with the saved files.</param>
    /// <param name="instance">The instance.</param>
    /// <param name="savedAt">
    /// The time at which this shop saved them; null if another shop did. Keys changed since then are kept, so that
    /// revoked keys stay revoked. The shop's retention settings are kept too.
    /// </param>
    public static void Restore(string folder, InstanceDirectory instance, DateTimeOffset? savedAt)
    {
        var retention = savedAt is null ? [] : GivenSettings.LoadRetention(instance);
        var shop = savedAt is null ? [] : GivenSettings.LoadShop(instance);
        var keys = ApiKeyFile.HashedPath(instance);
        string[] kept = File.GetLastWriteTimeUtc(keys) > savedAt ? [Path.GetRelativePath(instance.Root, keys)] : [];
        foreach (var file in _folders.SelectMany(part => ListFiles(instance.Root, part)).Except(kept))
        {
            File.Delete(Path.Combine(instance.Root, file));
        }

        foreach (var file in _folders.SelectMany(part => ListFiles(folder, part)).Except(kept))
        {
            Copy(folder, file, instance.Root);
        }

        // Older backups lack the file.
        if (!File.Exists(Path.Combine(folder, GivenSettings.ShopFile)))
        {
            instance.Save(GivenSettings.ShopFile, shop);
        }

        instance.Save(GivenSettings.RetentionFile, retention
            .UnionBy(GivenSettings.LoadRetention(instance), setting => setting.Key, StringComparer.OrdinalIgnoreCase)
            .ToDictionary());
    }

    /// <summary>Flushes the file systems of the given paths to disk.</summary>
    /// <remarks>.NET cannot flush a folder, which a new or renamed file needs.</remarks>
    public static Task FlushAsync(string[] paths, CancellationToken cancellation) =>
        ExternalCommand.RunAsync("sync", ["-f", "--", .. paths], cancellation);

    // Excludes temporary training files and the console's session keys, which are secrets.
    private static bool IsIncluded(string file) =>
        !file.EndsWith(".part", StringComparison.Ordinal) && !file.EndsWith(".new", StringComparison.Ordinal)
        && file.Split('/') is not (["storage", _, "work" or "session-keys", ..]);

    private static string[] ListFiles(string root, string part)
    {
        var folder = Path.Combine(root, part);
        return Directory.Exists(folder)
            ? [.. Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
                .Select(file => Path.GetRelativePath(root, file))]
            : [];
    }

    private static void Copy(string from, string file, string to)
    {
        var target = Path.Combine(to, file);
        Directory.CreateDirectory(Path.GetDirectoryName(target)!);
        File.Copy(Path.Combine(from, file), target);
    }
}
