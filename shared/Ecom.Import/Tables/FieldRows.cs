namespace Ecom.Import.Tables;

/// <summary>
/// Rows of three or more fields that may have no header. Data sets also separate them by blanks or by <c>::</c>.
/// </summary>
public static class FieldRows
{
    private const int MinFields = 3;
    private const string Colons = "::";

    /// <summary>Returns the non-blank rows with their line numbers.</summary>
    public static IEnumerable<(int Line, string[] Fields)> Read(Table table)
    {
        var first = table.Head.FirstOrDefault(row => row.Any(field => field.Length > 0)) ?? [""];
        var hasColons = first[0].Contains(Colons, StringComparison.Ordinal);
        return table is TextTable text && (hasColons || first.Length < MinFields)
            ? text.Lines.Select(line => (line.Number, Split(line.Text, hasColons)))
            : Cells(table);
    }

    private static string[] Split(string line, bool hasColons) => Array.ConvertAll(
        hasColons ? line.Split(Colons) : line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries),
        field => field.Trim().Trim('"'));

    private static IEnumerable<(int Line, string[] Fields)> Cells(Table table)
    {
        using var rows = table.Open([]);
        while (rows.Read())
        {
            if (!rows.IsBlank)
            {
                yield return (rows.Line, [.. Enumerable.Range(0, rows.Count).Select(at => rows[at].ToString())]);
            }
        }
    }
}
