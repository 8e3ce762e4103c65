using System.Globalization;
using CsvHelper;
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

    private const string ContentType = "text/csv; charset=utf-8";

    // Spreadsheets need the byte order mark, run formulas, and in some locales also split at semicolons or tabs.
    private static readonly CsvWriterOptions _options = new()
    {
        WriteByteOrderMark = true,
        Injection = CsvInjection.Escape,
        ShouldQuote = (field, _, _, _) => field.ContainsAny(';', '\t'),
    };

    /// <param name="name">The file name without an extension.</param>
    /// <param name="rows">The rows, one per line.</param>
    /// <param name="columns">Header and value of each column.</param>
    public static FileContentHttpResult Create<T>(
        string name, IEnumerable<T> rows, params (string Header, Func<T, object?> Value)[] columns)
    {
        using var file = new MemoryStream();
        using (var csv = CsvWriter.Create(file, _options))
        {
            csv.WriteRecord(Array.ConvertAll(columns, column => column.Header));
            foreach (var row in rows)
            {
                Array.ForEach(columns, column => Write(csv, column.Value(row)));
                csv.EndRecord();
            }
        }

        return TypedResults.File(file.ToArray(), ContentType, $"{name}.csv");
    }

    /// <summary>Writes the rows to the response as they come.</summary>
    public static async Task WriteAsync<T>(
        HttpContext http, string name, IAsyncEnumerable<T> rows, (string Header, Func<T, object?> Value)[] columns)
    {
        http.Response.ContentType = ContentType;
        http.Response.Headers.ContentDisposition = $"attachment; filename={name}.csv";
        await using var csv = CsvWriter.Create(http.Response.Body, _options, leaveOpen: true);
        await csv.WriteRecordAsync(Array.ConvertAll(columns, column => column.Header), http.RequestAborted);
        await foreach (var row in rows.WithCancellation(http.RequestAborted))
        {
            Array.ForEach(columns, column => Write(csv, column.Value(row)));
            await csv.EndRecordAsync(http.RequestAborted);
        }
    }

    private static void Write(CsvWriter csv, object? value) => csv.WriteField(value switch
    {
        DateTimeOffset at => at.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture),
        double or float or decimal
            when decimal.TryParse($"{value:0.###}", CultureInfo.CurrentCulture, out var rounded) => rounded,
        ExactNumber exact => exact.Value,
        bool flag => flag.ToString(),
        _ => value,
    });
}

/// <summary>A number that a CSV file shows with all of its decimal places.</summary>
public readonly record struct ExactNumber(decimal? Value);
