using System.Security.Cryptography;

namespace Ecom.Cli.Backup;

/// <summary>A file of a backup.</summary>
/// <param name="Path">The path relative to the backup folder, with slashes.</param>
/// <param name="Bytes">Its length.</param>
/// <param name="Sha256">Lower-case hex.</param>
internal sealed record StoredFile(string Path, long Bytes, string Sha256)
{
    public static async Task<StoredFile> MeasureAsync(string folder, string path, CancellationToken cancellation)
    {
        await using var file = File.OpenRead(System.IO.Path.Combine(folder, path));
        var hash = await SHA256.HashDataAsync(file, cancellation);
        return new StoredFile(path, file.Length, Convert.ToHexStringLower(hash));
    }

    /// <summary>Verifies the file in a folder. Returns the problem, or null if the file is intact.</summary>
    public async Task<string?> VerifyAsync(string folder, CancellationToken cancellation)
    {
        var file = new FileInfo(System.IO.Path.Combine(folder, Path));
        if (!file.Exists)
        {
            return $"{Path} is missing";
        }

        if (file.Length != Bytes)
        {
            return $"{Path} has {file.Length:N0} bytes instead of {Bytes:N0}";
        }

        return await MeasureAsync(folder, Path, cancellation) == this ? null : $"{Path} is damaged";
    }
}
