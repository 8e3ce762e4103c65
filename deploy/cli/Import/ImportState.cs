using System.Security.Cryptography;
using System.Text.Json;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Import;

/// <summary>Remembers an unfinished import in a file that is named after the content of the imported files.</summary>
/// <param name="Address">The URL of ingestion. An import to another URL starts over.</param>
/// <param name="Shift">The date shift, which a resumed import must keep.</param>
/// <param name="ImportId">Null in the files of versions that sent the events themselves.</param>
internal sealed record ImportState(string Address, TimeSpan Shift, Guid? ImportId)
{
    public static string GetPath(string folder, IReadOnlyList<string> files)
    {
        var hashes = files.Select(file =>
        {
            using var content = File.OpenRead(file);
            return SHA256.HashData(content);
        }).ToArray();
        var hash = hashes is [var single] ? single : SHA256.HashData([.. hashes.SelectMany(bytes => bytes)]);
        return Path.Combine(folder, $"{Convert.ToHexStringLower(hash)[..16]}.json");
    }

    /// <returns>Null if there is no readable state for this address.</returns>
    public static ImportState? Load(string path, Uri address)
    {
        try
        {
            var state = File.Exists(path) ? JsonSerializer.Deserialize<ImportState>(File.ReadAllText(path)) : null;
            return state?.Address == address.ToString() ? state : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public void Save(string path) => AtomicFile.Replace(path, file => JsonSerializer.Serialize(file, this));
}
