using Ecom.Import.Tables;
using Ecom.Shops.Cleaning;
using Ecom.Uploads;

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
    private const int MaxColumns = 500;

    /// <exception cref="BadHttpRequestException">The sender must choose the separator.</exception>
    public static PlanSheet Open(Table table, PlanColumns columns)
    {
        var (index, header) = table.Head.Where(row => Array.Exists(row, field => field.Length > 0))
            .DefaultIfEmpty([]).Index().MaxBy(row => columns.Match(Clean(row.Item)).Count);
        var headings = Clean(header);
        var found = columns.Match(headings);
        (table as TypedTable)?.CheckSeparator(columns.HasRequired(found) || found.Count > 1 ? header : null);
        var below = ReadRows(table).Skip(index + 1).Select(row => row with { Fields = Clean(row.Fields) }).Where(row =>
            row.Error is not null
            || (Array.Exists(row.Fields, field => field.Length > 0) && !row.Fields.SequenceEqual(headings)));
        var name = table.Name.Replace("The file, ", "", StringComparison.Ordinal);
        return new PlanSheet(name, table.Format, table is TypedTable, headings, found, below);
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
}
