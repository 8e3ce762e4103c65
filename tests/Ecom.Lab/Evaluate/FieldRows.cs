using CsvHelper;
using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate;

/// <summary>Rows that may have no header. Data sets also separate their fields by blanks or by <c>::</c>.</summary>
internal static class FieldRows
{
    private static readonly CsvReaderOptions _options = new()
    {
        SeparatorCandidates = ",;\t|: ",
        HasHeader = false,
        TrackLineNumbers = true,
    };

    /// <summary>Returns the non-blank rows of a file's first table with their line numbers.</summary>
    /// <exception cref="SetupException">The file is missing, empty or damaged.</exception>
    public static IEnumerable<(int Line, string[] Fields)> Read(string path)
    {
        // The stated comma keeps the importer from asking for a separator.
        var table = TableFile.Open(ByteSource.FromFile(path), new(Separator: "comma"))[0];
        return (table is TextTable text ? Split(text) : ReadCells(table))
            .Where(row => row.Fields.Any(field => field.Length > 0));
    }

    private static IEnumerable<(int Line, string[] Fields)> Split(TextTable text)
    {
        using var csv = CsvReader.Create(text.OpenText(), _options);
        while (csv.Read())
        {
            var fields = csv.Current.ToArray().Select(field => field.Trim());
            var isRepeated = csv.Separator is ' ' or ':';
            yield return ((int)csv.LineNumber, [.. fields.Where(field => field.Length > 0 || !isRepeated)]);
        }
    }

    private static IEnumerable<(int Line, string[] Fields)> ReadCells(Table table)
    {
        using var rows = table.Open([]);
        while (rows.Read())
        {
            yield return (rows.Line, [.. Enumerable.Range(0, rows.Count).Select(at => rows[at].ToString())]);
        }
    }
}
