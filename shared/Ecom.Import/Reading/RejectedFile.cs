using System.Buffers;
using static Ecom.Import.Mappings.TableHeader;

namespace Ecom.Import.Reading;

/// <summary>
/// Formats rejected rows unchanged, with line number and reason, so that they can be corrected and reimported.
/// </summary>
public static class RejectedFile
{
    // Spreadsheets also split at semicolons or tabs, depending on their locale.
    private static readonly SearchValues<char> _quoted = SearchValues.Create(",;\t\"\r\n");

    public static string FormatHeader(IReadOnlyList<string> header) => Format(header, header, LineColumn, ReasonColumn);

    public static string FormatRow(IReadOnlyList<string> header, IEnumerable<string> cells, int line, string reason) =>
        Format(header, cells, $"{line}", reason);

    /// <summary>Escapes a CSV field. Values that look like formulas are marked as text, but numbers are not.</summary>
    public static string Field(string text)
    {
        text = IsFormula(text) ? $"'{text}" : text;
        return !text.ContainsAny(_quoted) ? text : $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
    }

    private static bool IsFormula(string text) =>
        text is ['=' or '@' or '\t' or '\r', ..]
        || (text is ['+' or '-', ..] && !text.Skip(1).All(letter => char.IsAsciiDigit(letter) || letter is '.' or ','));

    private static string Format(IEnumerable<string> header, IEnumerable<string> cells, string line, string reason) =>
        string.Join(',', header.Zip(cells).Where(column => column.First is not (LineColumn or ReasonColumn))
            .Select(column => column.Second).Append(line).Append(reason).Select(Field)) + "\r\n";
}
