using System.Security.Cryptography;
using Microsoft.Extensions.Configuration;

namespace Ecom.Storage.Artefacts;

/// <summary>
/// Caches model artefacts on local disk and downloads missing or corrupt ones from training, so the last good model is
/// served while training is unavailable. Register it with <c>AddServiceClient&lt;ArtefactCache&gt;("Training")</c>.
/// Files are stored under <c>Storage:Path</c>/artefacts.
/// </summary>
public sealed class ArtefactCache(HttpClient training, IConfiguration configuration)
{
    private readonly string _directory =
        Path.Combine(configuration["Storage:Path"] ?? Path.Combine(Path.GetTempPath(), "ecom"), "artefacts");

    /// <summary>Opens an artefact for reading.</summary>
    /// <param name="path">Path under training's address, as announced by ModelPromoted.</param>
    /// <param name="sha256">The expected checksum in lower-case hex, which is also the file name.</param>
    /// <param name="cancellation">Cancels a download and deletes the partial file.</param>
    /// <exception cref="InvalidDataException">The downloaded file has a different checksum.</exception>
    /// <exception cref="HttpRequestException">Training cannot be reached and no intact copy is on disk.</exception>
    public async Task<Stream> OpenAsync(string path, string sha256, CancellationToken cancellation)
    {
        if (!IsChecksum(sha256))
        {
            throw new InvalidDataException("The artefact's checksum is not a SHA-256 in hex.");
        }

        var file = Path.Combine(_directory, sha256);
        if (!await IsIntactAsync(file, sha256, cancellation))
        {
            await DownloadAsync(path, sha256, file, cancellation);
        }

        return File.OpenRead(file);
    }

    /// <summary>Deletes cached files and partial downloads that are older than the given time and not needed.</summary>
    internal void DeleteUnused(IReadOnlyCollection<string> needed, DateTimeOffset before)
    {
        var files = Directory.Exists(_directory) ? new DirectoryInfo(_directory).GetFiles() : [];
        foreach (var file in files.Where(file => IsChecksum(file.Name.Split('.')[0])))
        {
            if (file.LastWriteTimeUtc < before && !needed.Contains(file.Name))
            {
                file.Delete();
            }
        }
    }

    private static bool IsChecksum(string text) => text.Length == 64 && text.All(char.IsAsciiHexDigit);

    private static async Task<bool> IsIntactAsync(string file, string sha256, CancellationToken cancellation)
    {
        if (!File.Exists(file))
        {
            return false;
        }

        await using var stream = new FileStream(file, new FileStreamOptions { BufferSize = 1 << 16 });
        return Convert.ToHexStringLower(await SHA256.HashDataAsync(stream, cancellation)) == sha256;
    }

    private async Task DownloadAsync(string path, string sha256, string file, CancellationToken cancellation)
    {
        Directory.CreateDirectory(_directory);
        var part = $"{file}.{Guid.NewGuid():N}.part";
        try
        {
            await using (var target = File.Create(part))
            {
                using var response = await training.GetAsync(
                    path.TrimStart('/'), HttpCompletionOption.ResponseHeadersRead, cancellation);
                response.EnsureSuccessStatusCode();
                await response.Content.CopyToAsync(target, cancellation);
                target.Position = 0;
                var actual = Convert.ToHexStringLower(await SHA256.HashDataAsync(target, cancellation));
                if (actual != sha256)
                {
                    throw new InvalidDataException($"Artefact {path} has checksum {actual}; {sha256} was announced.");
                }
            }

            File.Move(part, file, overwrite: true);
        }
        finally
        {
            File.Delete(part);
        }
    }
}
