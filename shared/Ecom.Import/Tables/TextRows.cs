using System.Text.RegularExpressions;

namespace Ecom.Import.Tables;

/// <summary>Reads delimited text that a person may have typed, when the separator is known.</summary>
public static class TextRows
{
    /// <summary>Returns the rows that are not blank, with the numbers of the lines on which they start.</summary>
    /// <remarks>Spaces may precede an opening quote, and kinds of line ending may be mixed.</remarks>
    /// <exception cref="SetupException">The enumeration has reached a quote that is never closed.</exception>
    public static IEnumerable<(int Line, string[] Fields)> Read(string text, char separator)
    {
        var (normalized, endsInQuotes) = Normalize(text, separator);
        using var rows = TextTable.Open(normalized, separator);
        for (var hasRow = rows.Read(); hasRow;)
        {
            var line = rows.Line;
            string[]? fields = rows.IsBlank
                ? null
                : [.. Enumerable.Range(0, rows.Count).Select(column => rows[column].ToString())];
            hasRow = rows.Read();
            if (!hasRow && endsInQuotes)
            {
                throw new SetupException($"Line {line} opens a quote that is never closed.");
            }

            if (fields is not null)
            {
                yield return (line, fields);
            }
        }
    }

    // The CSV library recognises a quote only as a field's first character, does not mix CR with other line endings,
    // and does not report a quote that is still open at the end.
    private static (string Text, bool EndsInQuotes) Normalize(string text, char separator)
    {
        var between = $@"{Regex.Escape(separator.ToString())}\r\n";
        var quotedFieldOrLineEnd =
            $@"(?<![^{between}])(?>[^\S{between}]*)(?<quoted>""(?>[^""]*(?:""""[^""]*)*))(?<closed>"")?|\r(?!\n)";
        var endsInQuotes = false;
        var normalized = Regex.Replace(text, quotedFieldOrLineEnd, match =>
        {
            var quoted = match.Groups["quoted"];
            endsInQuotes = quoted.Success && !match.Groups["closed"].Success;
            return quoted.Success ? quoted.Value + '"' : "\n";
        }, RegexOptions.Compiled);
        return (normalized + '\n', endsInQuotes);
    }
}
