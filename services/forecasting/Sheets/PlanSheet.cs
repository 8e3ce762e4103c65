using Ecom.Import;
using Ecom.Import.Tables;
using Ecom.Shops.Cleaning;

namespace Ecom.Forecasting.Sheets;

/// <summary>A row that is not blank, with its line number and the reason if it is unreadable.</summary>
internal sealed record SheetRow(int Line, string[] Fields, string? Error = null);

/// <summary>A table of an uploaded file, with the row that is most likely its header.</summary>
/// <param name="Name">The sheet's name in its workbook or archive.</param>
/// <param name="Format">The encoding of text, or the kind of file.</param>
/// <param name="IsText">Whether it is delimited text, in which a stray separator shifts the values.</param>
/// <param name="Headings">The header.</param>
/// <param name="Columns">The index of each recognised column.</param>
/// <param name="Rows">The rows below the header, which are read on demand.</param>
internal sealed record PlanSheet(
    string Name,
    string Format,
    bool IsText,
    string[] Headings,
    Dictionary<string, int> Columns,
    IEnumerable<SheetRow> Rows)
{
    private const string FileName = "The file";
    private const int MaxUnpackedBytes = 100_000_000;
    private const int MaxColumns = 500;

    /// <summary>Opens the tables of a file in any format that imports accept.</summary>
    /// <param name="bytes">The file.</param>
    /// <param name="charset">The code page of text that is not Unicode, or null to detect it.</param>
    /// <param name="columns">The columns to look for.</param>
    /// <exception cref="SetupException">The file is unreadable.</exception>
    public static PlanSheet[] Open(byte[] bytes, string? charset, PlanColumns columns)
    {
        var source = new ByteSource(FileName, () => new MemoryStream(bytes)) { MaxUnpackedBytes = MaxUnpackedBytes };
        var isPacked = source.IsGzip || bytes is [(byte)'P', (byte)'K', < 9, ..] or [0xd0, 0xcf, 0x11, 0xe0, ..];
        return !isPacked && OpenText(source, charset, columns) is { } text
            ? [text]
            : [.. TableFile.Open(source, charset).Select(table => Open(table, columns))];
    }

    // A typed sheet is often too short or too ragged to reveal its separator, so the headings decide.
    private static PlanSheet? OpenText(ByteSource source, string? charset, PlanColumns columns)
    {
        var encoding = TextEncoding.Detect(source, charset ?? "windows-1252");
        using var reader = encoding.Read(source);
        var text = reader.ReadToEnd();
        var sheet = TextTable.Separators
            .Select(separator => TextRows.Read(text, separator).Select(row => new SheetRow(row.Line, row.Fields)))
            .Select(rows => Create(FileName, encoding.Encoding.WebName, true, ReadHead(rows), rows, columns))
            .MaxBy(one => one.Columns.Count)!;
        return !columns.HasRequired(sheet.Columns) ? null
            : encoding.IsBroken || text.Contains('\0', StringComparison.Ordinal) ? throw CreateCorruptError()
            : sheet;
    }

    private static List<string[]> ReadHead(IEnumerable<SheetRow> rows)
    {
        var head = new List<string[]>();
        try
        {
            foreach (var row in rows.Take(Table.HeadRows))
            {
                head.Add(row.Fields);
            }
        }
        catch (SetupException)
        {
            // A quote may only look open with the wrong separator. Otherwise, reading the rows reports it.
        }

        return head;
    }

    private static PlanSheet Open(Table table, PlanColumns columns) => table.HasInvalidCharacters
        ? throw CreateCorruptError()
        : Create(
            table.Name.Replace($"{FileName}, ", "", StringComparison.Ordinal),
            table.Format,
            table is TextTable,
            table.Head.Where(row => Array.Exists(row, field => field.Length > 0)),
            ReadRows(table),
            columns);

    private static PlanSheet Create(
        string name,
        string format,
        bool isText,
        IEnumerable<string[]> head,
        IEnumerable<SheetRow> rows,
        PlanColumns columns)
    {
        var (index, headings) = head.Select(Clean).DefaultIfEmpty([]).Index()
            .MaxBy(row => columns.Match(row.Item).Count);
        var below = rows.Skip(index + 1).Select(row => row with { Fields = Clean(row.Fields) }).Where(row =>
            row.Error is not null
            || (Array.Exists(row.Fields, field => field.Length > 0) && !row.Fields.SequenceEqual(headings)));
        return new PlanSheet(name, format, isText, headings, columns.Match(headings), below);
    }

    private static IEnumerable<SheetRow> ReadRows(Table table)
    {
        using var rows = table.Open([]);
        while (rows.Read())
        {
            if (!rows.IsBlank || rows.Error is not null)
            {
                yield return new SheetRow(
                    rows.Line, [.. Enumerable.Range(0, rows.Count).Select(at => rows[at].ToString())], rows.Error);
            }
        }
    }

    private static string[] Clean(string[] fields) =>
        [.. fields.Take(MaxColumns).Select(field => CleanText.Clean(field) ?? "")];

    private static SetupException CreateCorruptError() =>
        new("This file has corrupt characters. Save it as UTF-8 again.");
}
