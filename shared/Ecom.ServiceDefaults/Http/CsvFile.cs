using System.Buffers;
using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.ServiceDefaults.Http;

/// <summary>Rows as a file that spreadsheets open.</summary>
public static class CsvFile
{
    /// <summary>Value of <c>format</c> for an ordinary answer.</summary>
    public const string Json = "json";

    /// <summary>Value of <c>format</c> for a file.</summary>
    public const string Csv = "csv";

    // Spreadsheets also split at semicolons or tabs, depending on their locale.
    private static readonly SearchValues<char> _quoted = SearchValues.Create(",;\t\"\r\n");

    /// <param name="name">Name of the file, without an ending.</param>
    /// <param name="rows">One line each.</param>
    /// <param name="columns">Header and value of each column.</param>
    public static FileContentHttpResult Of<T>(
        string name, IEnumerable<T> rows, params (string Header, Func<T, object?> Value)[] columns)
    {
        // Spreadsheets take a file without a mark for one in the machine's old code page.
        var text = new StringBuilder("\uFEFF").AppendJoin(',', columns.Select(column => column.Header)).Append("\r\n");
        foreach (var row in rows)
        {
            text.AppendJoin(',', columns.Select(column => Field(column.Value(row)))).Append("\r\n");
        }

        return TypedResults.File(Encoding.UTF8.GetBytes(text.ToString()), "text/csv; charset=utf-8", $"{name}.csv");
    }

    /// <summary>A value as it stands in a line: a text never becomes a formula.</summary>
    public static string Field(object? value)
    {
        if (value is not string text)
        {
            return value is DateTimeOffset at
                ? at.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture)
                : string.Create(CultureInfo.InvariantCulture, $"{value:0.###}");
        }

        // A name that begins like a formula would be one.
        text = text is ['=' or '+' or '-' or '@' or '\t' or '\r', ..] ? $"'{text}" : text;
        return !text.ContainsAny(_quoted) ? text : $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
    }
}
