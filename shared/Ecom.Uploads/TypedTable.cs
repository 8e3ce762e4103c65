using CsvHelper;
using Ecom.Import;
using Ecom.Import.Tables;
using Microsoft.AspNetCore.Http;

namespace Ecom.Uploads;

/// <summary>Delimited text that a person may have typed, with spaces before quotes and mixed line ends.</summary>
/// <remarks>Its rows leave out those that are blank or only decorate the table, such as a line of dashes.</remarks>
/// <param name="text">The file.</param>
/// <param name="separator">The name of the separator, or null for the one that the library finds.</param>
public sealed class TypedTable(TextTable text, string? separator) : Table
{
    private const int ExampleLength = 60;
    private const string Decoration = "-=`$% ";

    private static readonly KeyValuePair<string, char>[] _separators =
        [.. TextTable.Separators.Where(one => one.Value != ' ')];

    private readonly CsvReaderOptions _options = new()
    {
        Separator = separator is null ? null
            : Array.Find(_separators, one => one.Key == separator) is { Key: not null } chosen ? chosen.Value
            : throw new SetupException("separator must be comma, semicolon, tab or bar."),
        HasHeader = false,
        TrimWhitespace = true,
        TrackLineNumbers = true,

        // Other stray quotes, as in 12" plate, swallow nothing.
        OnMalformedRecord = row =>
        {
            if (row.Reason == CsvMalformedReason.UnterminatedQuote
                || (row.Reason == CsvMalformedReason.TextAfterClosingQuote && row.RawRecord.ContainsAny('\r', '\n')))
            {
                throw new SetupException($"Line {row.LineNumber} opens a quote that is never closed.");
            }
        },
    };

    public override string Format => text.Format.ToLowerInvariant();

    public override IReadOnlyList<string[]> Head => field ??= ReadHead(Open([]));

    public override TableReader Open(IReadOnlyList<string> columns) => new CellReader(ReadCells());

    /// <summary>Returns the rows with the numbers of the lines on which they start.</summary>
    public IEnumerable<(int Line, string[] Fields)> ReadRows()
    {
        using var rows = Open([]);
        while (rows.Read())
        {
            yield return (rows.Line, [.. Enumerable.Range(0, rows.Count).Select(at => rows[at].ToString())]);
        }
    }

    /// <summary>Asks for the separator if the one that was found does not split the header.</summary>
    /// <param name="header">The row of <see cref="Head"/> that names the columns, or null if none does.</param>
    /// <exception cref="BadHttpRequestException">The sender must choose the separator.</exception>
    public void CheckSeparator(string[]? header)
    {
        if (separator is not null || header?.Length > 1)
        {
            return;
        }

        using var csv = CsvReader.Create(text.OpenText(), _options);
        var found = csv.Separator;
        if ((header is null ? Head : [header]).SelectMany(row => row).Any(cell => CountOthers(cell) > 0)
            || (header is not null && found != ','))
        {
            var line = Head.Select(row => string.Join(found, row)).MaxBy(row => (CountOthers(row), row.Count(found)))!;
            var example = line[..Math.Min(line.Length, ExampleLength)];
            throw Upload.Ask("The file does not show what separates its columns.", "separator",
            [
                .. _separators.Select(one => (one.Key, $"{one.Key}: [{example.Replace($"{one.Value}", "] [")}]")),
            ]);
        }

        int CountOthers(string part) => _separators.Sum(one => one.Value == found ? 0 : part.Count(one.Value));
    }

    private IEnumerable<CellRow> ReadCells()
    {
        using var csv = CsvReader.Create(text.OpenText(), _options);
        while (csv.Read())
        {
            var (line, cells) = ((int)csv.LineNumber, csv.Current.ToArray());
            if (cells.Any(cell => cell.Contains('\0') || (text.HasInvalidCharacters && cell.Contains('\uFFFD'))))
            {
                throw new SetupException($"Line {line} has corrupt characters. Save the file as CSV in UTF-8.");
            }

            if (!cells.All(string.IsNullOrWhiteSpace) && !cells.All(cell => cell.AsSpan().Trim(Decoration).IsEmpty))
            {
                yield return new(line, cells);
            }
        }
    }
}
