using System.Text;
using Ecom.Cli.Infrastructure;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;

namespace Ecom.Cli.Import;

/// <summary>Saves the rejected rows of an import on disk.</summary>
internal static class RejectedFiles
{
    /// <summary>Writes a file for each table with rejected rows, and deletes stale files of earlier imports.</summary>
    /// <param name="history">The imported history.</param>
    /// <param name="folder">The default output folder.</param>
    /// <param name="output">The user's output file, or a folder if there are several tables.</param>
    /// <param name="isDryRun">Whether nothing was sent, in which case the files of earlier imports are kept.</param>
    /// <returns>The paths of the written files.</returns>
    public static IReadOnlyList<string> WriteAll(History history, string folder, string? output, bool isDryRun = false)
    {
        var written = new List<string>();
        var names = new HashSet<string>();
        foreach (var table in history.Tables)
        {
            var reasons = history.Rejected.GetReasons(table);

            // Files of different folders may have the same name.
            var stem = GetFileStem(table.Table.Name);
            var name = $"{(names.Add(stem) ? stem : $"{stem}-{table.Number + 1}")}.rejected.csv";
            var path = output is null ? Path.Combine(folder, name)
                : history.Tables.Count > 1 || Directory.Exists(output) ? Path.Combine(output, name) : output;
            if (reasons.Count > 0)
            {
                Write(path, table, reasons);
                written.Add(path);
            }
            else if (output is null && !isDryRun && File.Exists(path))
            {
                File.Delete(path);
            }
        }

        return written;
    }

    /// <summary>Writes the rows of a table that were rejected.</summary>
    /// <param name="path">The output path.</param>
    /// <param name="table">The table.</param>
    /// <param name="reasons">Reasons by line.</param>
    public static void Write(string path, MappedTable table, IReadOnlyDictionary<int, string> reasons)
    {
        // The output may be the same file as the input.
        AtomicFile.Replace(path, content =>
        {
            // Without a byte order mark, spreadsheets assume the legacy code page.
            using var file = new StreamWriter(content, new UTF8Encoding(true), leaveOpen: true);
            WriteRows(file, table, reasons);
        }, "--rejected");
    }

    private static void WriteRows(StreamWriter file, MappedTable table, IReadOnlyDictionary<int, string> reasons)
    {
        file.Write(RejectedFile.FormatHeader(table.Header));
        using var rows = table.OpenRaw();
        while (rows.Read())
        {
            if (reasons.TryGetValue(rows.Line, out var reason))
            {
                var cells = table.Header.Select((_, column) => rows[column].ToString());
                file.Write(RejectedFile.FormatRow(table.Header, cells, rows.Line, reason));
            }
        }
    }

    // "orders.csv.gz" becomes "orders". The name of a sheet or archive entry is appended.
    private static string GetFileStem(string table)
    {
        var parts = table.Replace('/', '-').Split(", ", 2);
        var file = parts[0].EndsWith(".gz", StringComparison.OrdinalIgnoreCase) ? parts[0][..^3] : parts[0];
        return string.Join('-', [Path.GetFileNameWithoutExtension(file), .. parts[1..]]);
    }
}
