using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ecom.Import.Events;

namespace Ecom.Import.Sending;

/// <summary>
/// The progress of an import, stored in <c>.local/imports</c> in a file named after a hash of the source files.
/// </summary>
/// <remarks>
/// It is deleted when the import completes, so the next import of the same files sends everything again.
/// </remarks>
public sealed record ImportState
{
    private static readonly JsonSerializerOptions _indented = new() { WriteIndented = true };
    private string _path = "";

    /// <summary>The target URL. An import to a different URL starts over.</summary>
    public required string Address { get; init; }

    /// <summary>The date shift, stored so that a resumed import uses the same one.</summary>
    public required TimeSpan Shift { get; init; }

    /// <summary>
    /// The fingerprint of the events; null in states written by versions that split batches differently.
    /// </summary>
    public string? Reading { get; init; }

    /// <summary>The outcomes of the catalogue; null until it has been sent.</summary>
    public Tally? Products { get; set; }

    /// <summary>Finished batches of events, by number.</summary>
    public SortedDictionary<int, Tally> Batches { get; init; } = [];

    /// <summary>Returns the state of an interrupted import of the files; null if there is none.</summary>
    /// <param name="folder">The folder that stores the states.</param>
    /// <param name="files">The files to import.</param>
    /// <param name="address">The target URL.</param>
    public static ImportState? Find(string folder, IReadOnlyList<string> files, string address) =>
        Load(GetPath(folder, files)) is { } state && state.Address == address ? state : null;

    /// <summary>Resumes the saved state if the files were read in the same way, and otherwise starts over.</summary>
    /// <remarks>The server detects duplicates, so starting over only costs time.</remarks>
    public static ImportState Open(string folder, IReadOnlyList<string> files, ImportState initial)
    {
        var found = Find(folder, files, initial.Address);
        var state = found?.Reading == initial.Reading && found?.Shift == initial.Shift ? found : initial;
        state._path = GetPath(folder, files);
        ImportFiles.Write(folder, option: null, () => Directory.CreateDirectory(folder));
        if (ReferenceEquals(state, initial))
        {
            File.Delete(state.RejectedPath);
        }

        return state;
    }

    public void Save() => ImportFiles.Replace(_path, file => JsonSerializer.Serialize(file, this, _indented));

    /// <summary>Records rows that the server rejected.</summary>
    public void Reject(int batch, IEnumerable<(SourceRow Row, string Reason)> rows)
    {
        var lines = rows.Select(row => string.Create(
            CultureInfo.InvariantCulture, $"{batch}\t{row.Row.Table}\t{row.Row.Line}\t{row.Reason}\n"));
        ImportFiles.Append(RejectedPath, Encoding.UTF8.GetBytes(string.Concat(lines)));
    }

    /// <summary>Returns the rows that the server rejected in finished batches.</summary>
    public IEnumerable<(SourceRow Row, string Reason)> Rejected() =>
        !File.Exists(RejectedPath) ? [] : File.ReadLines(RejectedPath)
            .Select(line => line.Split('\t', 4))
            .Where(parts => parts.Length == 4 && Batches.ContainsKey(Number(parts[0])))
            .Select(parts => (new SourceRow(Number(parts[1]), Number(parts[2])), parts[3]));

    public void Complete()
    {
        File.Delete(_path);
        File.Delete(RejectedPath);
    }

    private string RejectedPath => Path.ChangeExtension(_path, ".rejected");

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private static ImportState? Load(string path)
    {
        try
        {
            return File.Exists(path) ? JsonSerializer.Deserialize<ImportState>(File.ReadAllText(path)) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static string GetPath(string folder, IReadOnlyList<string> files) =>
        Path.Combine(folder, $"{ComputeHash(files)}.json");

    private static string ComputeHash(IReadOnlyList<string> files)
    {
        var hashes = files.Select(file =>
        {
            using var content = File.OpenRead(file);
            return SHA256.HashData(content);
        }).ToArray();
        return Convert.ToHexStringLower(
            hashes is [var single] ? single : SHA256.HashData([.. hashes.SelectMany(hash => hash)]))[..16];
    }
}
