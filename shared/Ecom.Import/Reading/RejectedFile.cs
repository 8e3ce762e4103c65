using System.Buffers;
using System.Text;
using Ecom.Import.Mappings;

namespace Ecom.Import.Reading;

/// <summary>
/// Writes rejected rows as they were, with line and reason, so that they can be corrected and imported.
/// </summary>
public static class RejectedFile
{
    // Columns in addition to those of the file; an import of the corrected file ignores them.
    private const string LineColumn = "rejected line";
    private const string ReasonColumn = "rejected because";

    // Spreadsheets also split at semicolons or tabs, depending on their locale.
    private static readonly SearchValues<char> _quoted = SearchValues.Create(",;\t\"\r\n");

    /// <summary>Writes a file for each table with rejected rows, and deletes what earlier imports left.</summary>
    /// <param name="history">What was read and sent.</param>
    /// <param name="folder">Where they lie, unless somebody says where.</param>
    /// <param name="stated">A file; a folder if there are several tables.</param>
    /// <param name="isDryRun">Nothing was sent, so what earlier imports left is still needed.</param>
    /// <returns>The files.</returns>
    public static IReadOnlyList<string> WriteAll(History history, string folder, string? stated, bool isDryRun = false)
    {
        var written = new List<string>();
        var names = new HashSet<string>();
        foreach (var table in history.Tables)
        {
            var reasons = history.Rejected.Of(table);

            // Files of different folders may have the same name.
            var stem = NameOf(table.Table.Name);
            var name = $"{(names.Add(stem) ? stem : $"{stem}-{table.Number + 1}")}.rejected.csv";
            var path = stated is null ? Path.Combine(folder, name)
                : history.Tables.Count > 1 || Directory.Exists(stated) ? Path.Combine(stated, name) : stated;
            if (reasons.Count > 0)
            {
                Write(path, table, reasons);
                written.Add(path);
            }
            else if (stated is null && !isDryRun && File.Exists(path))
            {
                File.Delete(path);
            }
        }

        return written;
    }

    /// <summary>Writes the rows of a table that were rejected.</summary>
    /// <param name="path">Where to.</param>
    /// <param name="table">The table.</param>
    /// <param name="reasons">Reasons by line.</param>
    public static void Write(string path, MappedTable table, IReadOnlyDictionary<int, string> reasons)
    {
        // Somebody may name the very file that is read.
        ImportFiles.Replace(path, content =>
        {
            // Spreadsheets take a file without a mark for one in the machine's old code page.
            using var file = new StreamWriter(content, new UTF8Encoding(true), leaveOpen: true);
            WriteRows(file, table, reasons);
        }, "--rejected");
    }

    private static void WriteRows(
        StreamWriter file, MappedTable table, IReadOnlyDictionary<int, string> reasons)
    {
        var columns = table.Header.Index()
            .Where(column => column.Item is not (LineColumn or ReasonColumn)).Select(column => column.Index).ToArray();
        WriteRow(file, [.. columns.Select(column => table.Header[column]), LineColumn, ReasonColumn]);
        using var rows = table.OpenPlain();
        while (rows.Read())
        {
            if (reasons.TryGetValue(rows.Line, out var reason))
            {
                WriteRow(file, [.. columns.Select(column => rows[column].ToString()), $"{rows.Line}", reason]);
            }
        }
    }

    /// <summary>A text as it stands in the file: what begins like a formula is marked as text, numbers stay.</summary>
    public static string Field(string text)
    {
        text = IsFormula(text) ? $"'{text}" : text;
        return !text.ContainsAny(_quoted) ? text : $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
    }

    // "orders.csv.gz" is orders; a sheet or a file of an archive is named behind it.
    private static string NameOf(string table)
    {
        var parts = table.Replace('/', '-').Split(", ", 2);
        var file = parts[0].EndsWith(".gz", StringComparison.OrdinalIgnoreCase) ? parts[0][..^3] : parts[0];
        return string.Join('-', [Path.GetFileNameWithoutExtension(file), .. parts[1..]]);
    }

    private static bool IsFormula(string text) =>
        text is ['=' or '@' or '\t' or '\r', ..]
        || (text is ['+' or '-', ..] && !text.Skip(1).All(letter => char.IsAsciiDigit(letter) || letter is '.' or ','));

    private static void WriteRow(StreamWriter file, IEnumerable<string> fields)
    {
        file.Write(string.Join(',', fields.Select(Field)));
        file.Write("\r\n");
    }
}
