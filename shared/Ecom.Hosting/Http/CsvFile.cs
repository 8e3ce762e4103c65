using System.Buffers;
using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Hosting.Http;

/// <summary>Writes rows as a CSV file that spreadsheets can open.</summary>
public static class CsvFile
{
    /// <summary>The value of <c>format</c> that selects a JSON response.</summary>
    public const string Json = "json";

    /// <summary>The value of <c>format</c> that selects a CSV file.</summary>
    public const string Csv = "csv";

    // Spreadsheets also split at semicolons or tabs, depending on their locale.
    private static readonly SearchValues<char> _quoted = SearchValues.Create(",;\t\"\r\n");

    /// <param name="name">The file name without an extension.</param>
    /// <param name="rows">The rows, one per line.</param>
    /// <param name="columns">Header and value of each column.</param>
    public static FileContentHttpResult Create<T>(
        string name, IEnumerable<T> rows, params (string Header, Func<T, object?> Value)[] columns)
    {
        // Without a byte order mark, spreadsheets assume the machine's legacy code page.
        var text = new StringBuilder("\uFEFF").AppendJoin(',', columns.Select(column => column.Header)).Append("\r\n");
        foreach (var row in rows)
        {
            text.AppendJoin(',', columns.Select(column => FormatField(column.Value(row)))).Append("\r\n");
        }

        return TypedResults.File(Encoding.UTF8.GetBytes(text.ToString()), "text/csv; charset=utf-8", $"{name}.csv");
    }

    /// <summary>Formats a value as a CSV field, escaping text that a spreadsheet would run as a formula.</summary>
    public static string FormatField(object? value)
    {
        if (value is not string text)
        {
            return value is DateTimeOffset at
                ? at.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture)
                : string.Create(CultureInfo.InvariantCulture, $"{value:0.###}");
        }

        // Spreadsheets treat text that starts with one of these characters as a formula.
        text = text is ['=' or '+' or '-' or '@' or '\t' or '\r', ..] ? $"'{text}" : text;
        return !text.ContainsAny(_quoted) ? text : $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
    }
}
