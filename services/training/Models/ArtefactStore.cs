using System.Security.Cryptography;
using Microsoft.Extensions.Options;

namespace Ecom.Training.Models;

/// <summary>
/// Stores the files of model versions under <c>Storage:Path</c>. They are written once and verified on every use.
/// </summary>
internal sealed class ArtefactStore(IOptions<StorageOptions> options)
{
    private string Root => Path.Combine(options.Value.Path, "artefacts");

    private string Work => Path.Combine(options.Value.Path, "work");

    /// <summary>Creates an empty directory for one attempt at a run, and deletes those of earlier attempts.</summary>
    public string CreateWorkFolder(Guid runId, int attempt)
    {
        DeleteWorkFolders(runId);
        return Directory.CreateDirectory(
            Path.Combine(Work, FormattableString.Invariant($"{runId:N}-{attempt}"))).FullName;
    }

    public void DeleteWorkFolders(Guid runId)
    {
        Directory.CreateDirectory(Work);
        foreach (var folder in Directory.EnumerateDirectories(Work, $"{runId:N}-*"))
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>SHA-256 of a file, lower-case hex, and its length.</summary>
    public static async Task<(string Sha256, long Bytes)> MeasureAsync(string file, CancellationToken cancellation)
    {
        await using var stream = File.OpenRead(file);
        return (Convert.ToHexStringLower(await SHA256.HashDataAsync(stream, cancellation)), stream.Length);
    }

    /// <summary>Moves a finished file to its final location atomically.</summary>
    /// <returns>Its path below the artefacts' directory.</returns>
    public string Store(string finishedFile, string model, int version)
    {
        var name = Path.Combine(model, FormattableString.Invariant($"{version}.bin"));
        var target = Path.Combine(Root, name);
        Directory.CreateDirectory(Path.GetDirectoryName(target)!);
        // A file of this number can only be left over from a registration that was rolled back.
        File.Move(finishedFile, target, overwrite: true);
        return name;
    }

    /// <summary>Verifies a version's checksum and opens its file for reading.</summary>
    /// <returns>Null if the file is missing or corrupt.</returns>
    public async Task<Stream?> OpenAsync(VersionRow version, CancellationToken cancellation)
    {
        FileStream stream;
        try
        {
            stream = new FileStream(
                Path.Combine(Root, version.ArtefactFile),
                new FileStreamOptions { Options = FileOptions.Asynchronous | FileOptions.SequentialScan });
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }

        var hash = Convert.ToHexStringLower(await SHA256.HashDataAsync(stream, cancellation));
        if (hash != version.ArtefactSha256)
        {
            await stream.DisposeAsync();
            return null;
        }

        stream.Position = 0;
        return stream;
    }
}
