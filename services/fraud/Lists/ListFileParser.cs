using Ecom.Import;
using Ecom.Import.Mappings;
using Ecom.Import.Tables;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;

namespace Ecom.Fraud.Lists;

/// <summary>Reads list entries from a CSV file, as spreadsheets save it.</summary>
internal sealed class ListFileParser(
    string entity,
    string? defaultReason,
    PersonalData personal,
    TimeZoneInfo zone,
    DateTimeOffset now,
    string? shopCountry = null)
{
    public const int MaxRows = 10_000;

    private enum Column
    {
        Unnamed,
        Ignored,
        Value,
        Hash,
        Reason,
        Expires,
    }

    /// <summary>Returns the valid entries. If a value is repeated, its last row counts.</summary>
    /// <exception cref="BadHttpRequestException">The file as a whole cannot be read.</exception>
    public (IReadOnlyList<NewEntry> Entries, ListImport Result) Parse(byte[] file)
    {
        var (header, rows) = ReadRows(file);
        var columns = Array.ConvertAll(header, GetColumn);
        if (columns.CountBy(column => column).Any(count => count is { Key: > Column.Ignored, Value: > 1 }))
        {
            throw new BadHttpRequestException("The header names a column twice. Remove one of them.");
        }

        var expires = Array.IndexOf(columns, Column.Expires);
        var orders = FindDateOrders([.. rows.Select(row => row.Fields.ElementAtOrDefault(expires))]);
        var entries = new OrderedDictionary<string, NewEntry>();
        var errors = new List<RowError>();
        foreach (var (line, fields) in rows.Where(row => !row.Fields.SequenceEqual(header)))
        {
            if (ParseRow(columns, fields, orders, out var error) is { } entry)
            {
                entries[entry.Value] = entries.TryGetValue(entry.Value, out var earlier) && earlier.Spellings.Count > 0
                    ? entry with { Spellings = [.. earlier.Spellings.Union(entry.Spellings)] }
                    : entry;
            }
            else
            {
                errors.Add(new RowError(line, error!));
            }
        }

        string[] ignored = [.. header.Where(name => GetColumn(name) == Column.Ignored)];
        return (entries.Values, new ListImport(entries.Count, errors, ignored));
    }

    private (string[] Header, (int Line, string[] Fields)[] Rows) ReadRows(byte[] file)
    {
        var source = new ByteSource("The file", () => new MemoryStream(file));
        var encoding = TextEncoding.Detect(source, "windows-1252");
        var text = encoding.Encoding.GetString(file).TrimStart('\uFEFF');
        if (encoding.IsBroken || text.Contains('\0', StringComparison.Ordinal))
        {
            throw new BadHttpRequestException("The file is not readable text. Save it as CSV in UTF-8.");
        }

        try
        {
            var rows = TextTable.Separators
                .Select(separator => TextRows.Read(text, separator)
                    .Where(row => !row.Fields.All(string.IsNullOrWhiteSpace))
                    .SkipWhile(row => row.Line <= Table.HeadRows && !IsHeader(row.Fields)))
                .Where(candidate => candidate.Take(1).Any(row => IsHeader(row.Fields)))
                .MaxBy(candidate => candidate.First().Fields.Length)
                ?.Take(MaxRows + 2).ToArray();
            return rows switch
            {
                null => throw new BadHttpRequestException(
                    "The first row must name the columns: value, and optionally reason and expires."),
                [_] => throw new BadHttpRequestException("There are no rows below the header."),
                { Length: > MaxRows + 1 } => throw new BadHttpRequestException(
                    $"A file can have {MaxRows} rows. Split it into several files."),
                _ => (rows[0].Fields, rows[1..]),
            };
        }
        catch (SetupException unreadable)
        {
            throw new BadHttpRequestException(unreadable.Message);
        }
    }

    private NewEntry? ParseRow(Column[] columns, string[] fields, DateOrder[] orders, out string? error)
    {
        var value = Get(Column.Value).AsSpan();
        DateTimeOffset? expiry = null;
        error = fields.Where((_, at) => columns.ElementAtOrDefault(at) == Column.Unnamed).Any(one => one.Length > 0)
                ? "A field has no column. Put text that contains a comma or semicolon in quotes."
            : SpreadsheetId.Repair(ref value) is not null
                ? "A spreadsheet has damaged the value. Format its column as text."
            : ParseExpiry(Get(Column.Expires), orders, out expiry);
        if (error is not null)
        {
            return null;
        }

        var request = new ListEntryRequest
        {
            Value = value.ToString(),
            Hash = Get(Column.Hash),
            Reason = Get(Column.Reason) ?? defaultReason,
            ExpiresAt = expiry,
        };
        var entry = request.ToEntry(entity, personal, now, out var invalid, shopCountry);
        error = invalid.Message;
        return entry;

        string? Get(Column column) => CleanText.Clean(fields.ElementAtOrDefault(Array.IndexOf(columns, column)));
    }

    // One date such as 25/03/2030 settles the order of day and month for the whole file, unless another contradicts it.
    private DateOrder[] FindDateOrders(string?[] dates)
    {
        var all = Enum.GetValues<DateOrder>();
        var required = dates.Select(date => Array.FindAll(all, order => TimeText.TryRead(date, order, zone, out _)))
            .Where(orders => orders.Length == 1)
            .Select(orders => orders[0]);
        return required.Distinct().ToArray() is [var only] ? [only] : all;
    }

    /// <returns>The error, or null if the field is empty or has exactly one meaning.</returns>
    private string? ParseExpiry(string? text, DateOrder[] orders, out DateTimeOffset? expiry)
    {
        var readings = orders
            .Select(order => TimeText.TryRead(text, order, zone, out var time) ? time : (DateTimeOffset?)null)
            .Where(time => time is not null)
            .Distinct()
            .ToArray();
        expiry = readings.FirstOrDefault();
        return text is null || readings.Length == 1
            ? null
            : $"The expiry is {(expiry is null ? "not a date" : "ambiguous")}. Write it as year-month-day.";
    }

    private bool IsHeader(string[] fields) => fields.Any(name => GetColumn(name) is Column.Value or Column.Hash);

    private Column GetColumn(string name) => Fold(name) switch
    {
        _ when name.Length == 0 => Column.Unnamed,
        "value" => Column.Value,
        "hash" => Column.Hash,
        "reason" => Column.Reason,
        "expires" or "expiresat" or "expiry" => Column.Expires,
        var other => other == Fold(entity) ? Column.Value : Column.Ignored,
    };

    private static string Fold(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();
}
