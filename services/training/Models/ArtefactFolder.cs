using System.Security.Cryptography;
using Microsoft.Extensions.Options;

namespace Ecom.Training.Models;

/// <summary>This replica's folder <c>Storage:Path</c>, with cached model files and work in progress.</summary>
internal sealed class ArtefactFolder(IOptions<StorageOptions> options)
{
    public const string Artefacts = "artefacts";

    private DirectoryInfo Work => Directory.CreateDirectory(Path.Combine(options.Value.Path, "work"));

    /// <summary>Returns the path of a version's file below the artefacts' directory.</summary>
    public static string GetName(string model, int version) => FormattableString.Invariant($"{model}/{version}.bin");

    /// <summary>SHA-256 of a file, lower-case hex, and its length.</summary>
    public static async Task<(string Sha256, long Bytes)> MeasureAsync(string file, CancellationToken cancellation)
    {
        await using var stream = File.OpenRead(file);
        return (Convert.ToHexStringLower(await SHA256.HashDataAsync(stream, cancellation)), stream.Length);
    }

    public string GetPath(string name) => Path.Combine(options.Value.Path, Artefacts, name);

    public string[] ListFiles() =>
        Directory.Exists(GetPath("")) ? Directory.GetFiles(GetPath(""), "*.bin", SearchOption.AllDirectories) : [];

    /// <summary>Creates an empty directory for one attempt at a run, and deletes those of earlier attempts.</summary>
    public string CreateWorkFolder(Guid runId, int attempt)
    {
        DeleteWorkFolders(runId);
        return Work.CreateSubdirectory(FormattableString.Invariant($"{runId:N}-{attempt}")).FullName;
    }

    public void DeleteWorkFolders(Guid runId) =>
        Array.ForEach(Work.GetDirectories($"{runId:N}-*"), folder => folder.Delete(recursive: true));

    /// <summary>Deletes old work, which stays behind if another replica finishes the run.</summary>
    public void DeleteWorkFolders(DateTimeOffset before)
    {
        foreach (var folder in Work.GetDirectories().Where(folder => folder.LastWriteTimeUtc < before))
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Moves a finished file into the cache atomically.</summary>
    public void Add(string finishedFile, string name)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(GetPath(name))!);
        File.Move(finishedFile, GetPath(name), overwrite: true);
    }

    /// <summary>Opens a cached file. Returns null if it is missing or has another checksum.</summary>
    public async Task<Stream?> OpenAsync(string name, string sha256, CancellationToken cancellation)
    {
        FileStream? stream = null;
        var isIntact = false;
        try
        {
            stream = File.OpenRead(GetPath(name));
            isIntact = Convert.ToHexStringLower(await SHA256.HashDataAsync(stream, cancellation)) == sha256;
            stream.Position = 0;
            return isIntact ? stream : null;
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        finally
        {
            if (!isIntact && stream is not null)
            {
                await stream.DisposeAsync();
            }
        }
    }
}
