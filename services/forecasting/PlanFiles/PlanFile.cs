using Ecom.Hosting.Http;
using Ecom.Import;
using Ecom.Import.Tables;
using Ecom.Shops.Cleaning;
using Microsoft.Net.Http.Headers;

namespace Ecom.Forecasting.PlanFiles;

/// <summary>An uploaded planning spreadsheet. Valid lines are accepted and invalid ones are reported.</summary>
internal sealed class PlanFile
{
    private const int MaxLines = 20_000;

    // The header may be preceded by a title.
    private const int MaxHeaderRow = 10;

    private readonly List<RejectedLine> _rejected = [];
    private readonly FileText _text;
    private readonly PlanLine[] _lines;

    private PlanFile(FileText text, PlanLine[] lines) => (_text, _lines) = (text, lines);

    /// <param name="request">The request whose body is the file.</param>
    /// <param name="required">The required columns.</param>
    /// <param name="optional">The optional columns.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <exception cref="BadHttpRequestException">The body is not a valid file with these columns.</exception>
    public static async Task<PlanFile> ReadAsync(
        HttpRequest request, string[] required, string[] optional, CancellationToken cancellation)
    {
        using var bytes = new MemoryStream();
        await request.Body.CopyToAsync(bytes, cancellation);
        var charset = MediaTypeHeaderValue.TryParse(request.ContentType, out var type) ? type.Charset.Value : null;
        var text = FileText.Decode(bytes.ToArray(), charset?.Trim('"'));
        try
        {
            return new PlanFile(text, [.. ParseLines(text.Text, required, optional)]);
        }
        catch (SetupException unreadable)
        {
            throw new BadHttpRequestException(unreadable.Message);
        }
    }

    /// <summary>Parses the lines in order and rejects those that cannot be parsed.</summary>
    public IEnumerable<(PlanLine Line, T Value)> Read<T>(Func<PlanLine, T> read)
    {
        foreach (var line in _lines)
        {
            if (line.Stray is { } stray)
            {
                Reject(line, "line", $"'{stray}' has no column. Put values with a comma or semicolon in quotes.");
                continue;
            }

            T sent;
            try
            {
                sent = read(line);
            }
            catch (InvalidFieldException wrong)
            {
                Reject(line, wrong.Column, wrong.Message);
                continue;
            }

            yield return (line, sent);
        }
    }

    /// <summary>Reports a line as invalid.</summary>
    public void Reject(PlanLine line, string field, string reason) =>
        _rejected.Add(new RejectedLine(line.Number, field, ErrorText.Shorten(reason)));

    /// <summary>Returns the result of the import.</summary>
    public FileResponse ToResponse() => new(
        _lines.Length, _lines.Length - _rejected.Count, _text.Encoding, [.. _rejected.OrderBy(wrong => wrong.Line)]);

    private static IEnumerable<PlanLine> ParseLines(string text, string[] required, string[] optional)
    {
        string[] known = [.. required, .. optional];
        var (separator, header) = TextTable.Separators
            .SelectMany(one => ReadRows(text, one).Take(MaxHeaderRow).Select(row => (Separator: one, Row: row)))
            .FirstOrDefault(one => required.All(column => HasColumn(one.Row, column)));
        if (header is null)
        {
            throw new BadHttpRequestException(
                $"The first line must name the columns: {string.Join(", ", required)}, and optionally "
                    + $"{string.Join(", ", optional)}. Separate them with commas, semicolons or tabs.");
        }

        string[] columns = [.. header.Fields.Select(name => Array.Find(known, column => IsSame(column, name)) ?? name)];
        var wrong = columns.Where(name => name.Length > 0 && !known.Contains(name))
            .Concat(columns.Where(name => name.Length > 0).CountBy(name => name)
                .Where(count => count.Value > 1).Select(count => count.Key))
            .ToArray();
        if (wrong.Length > 0)
        {
            throw new BadHttpRequestException(
                $"Line {header.Line} names {string.Join(", ", wrong)}, which is unknown or listed twice. "
                    + $"The known columns are {string.Join(", ", known)}.");
        }

        var rows = ReadRows(text, separator).SkipWhile(row => row.Line <= header.Line).Take(MaxLines + 1)
            .ToArray();
        if (rows.Length is 0 or > MaxLines)
        {
            throw new BadHttpRequestException(
                rows.Length == 0 ? "There are no lines below the header." : $"At most {MaxLines} lines per file.");
        }

        var days = new DayFormat(rows.SelectMany(row => row.Fields));
        return rows.Select(row => new PlanLine(row.Line, columns, row.Fields, days));
    }

    private static IEnumerable<Row> ReadRows(string text, char separator) => TextRows.Read(text, separator)
        .Select(row => new Row(row.Line, Array.ConvertAll(row.Fields, field => CleanText.Clean(field) ?? "")))
        .Where(row => Array.Exists(row.Fields, field => field.Length > 0));

    private static bool HasColumn(Row row, string column) =>
        Array.Exists(row.Fields, name => IsSame(column, name));

    // "First day", "first_day" and "FIRSTDAY" are the column firstDay.
    private static bool IsSame(string column, string name) => string.Equals(
        column, string.Concat(name.Where(char.IsLetterOrDigit)), StringComparison.OrdinalIgnoreCase);

    private sealed record Row(int Line, string[] Fields);
}

/// <summary>The result of importing a file.</summary>
/// <param name="Lines">The number of non-empty lines below the header.</param>
/// <param name="Taken">The number of lines that were saved or already existed.</param>
/// <param name="Encoding">The encoding that the file was read with.</param>
/// <param name="Wrong">The rejected lines.</param>
internal sealed record FileResponse(int Lines, int Taken, string Encoding, IReadOnlyList<RejectedLine> Wrong);

/// <summary>A rejected line with its line number, the column and the reason.</summary>
/// <param name="Line">The line number in the file.</param>
/// <param name="Field">The name of the column.</param>
/// <param name="Reason">Why the line was rejected.</param>
internal sealed record RejectedLine(int Line, string Field, string Reason);
