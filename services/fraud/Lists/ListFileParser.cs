using Ecom.Import;
using Ecom.Import.Mappings;
using Ecom.Import.Tables;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;
using Ecom.Uploads;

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
    /// <exception cref="BadHttpRequestException">The file cannot be read, or its format is unclear.</exception>
    public (IReadOnlyList<NewEntry> Entries, ListImport Result) Parse(
        byte[] file, TextFormat format = default, string? dates = null, string? ids = null)
    {
        try
        {
            var (header, rows) = ReadRows(Upload.OpenText(() => new MemoryStream(file), format));
            return Parse(header, rows, new ValueFormats(dates, ids: ids));
        }
        catch (SetupException unreadable)
        {
            throw Upload.Refuse(unreadable);
        }
    }

    private (IReadOnlyList<NewEntry>, ListImport) Parse(
        string[] header, List<(int Line, string[] Fields)> rows, ValueFormats formats)
    {
        var columns = Array.ConvertAll(header, GetColumn);
        if (columns.CountBy(column => column).Any(count => count is { Key: > Column.Ignored, Value: > 1 }))
        {
            throw new BadHttpRequestException("The header names a column twice. Remove one of them.");
        }

        var expires = Array.IndexOf(columns, Column.Expires);
        rows.RemoveAll(row => row.Fields.SequenceEqual(header));
        formats.UngroupIds(rows.Select(row => row.Fields), Array.IndexOf(columns, Column.Value));
        rows.ForEach(row => formats.Observe(row.Fields.ElementAtOrDefault(expires)));
        var entries = new OrderedDictionary<string, NewEntry>();
        var errors = new List<RowError>();
        foreach (var (line, fields) in rows)
        {
            if (ParseRow(columns, fields, formats, out var error) is { } entry)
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

    private (string[] Header, List<(int Line, string[] Fields)> Rows) ReadRows(TypedTable table)
    {
        var header = table.Head.FirstOrDefault(IsHeader);
        table.CheckSeparator(header);
        if (header is null)
        {
            throw new SetupException("The first row must name the columns: value, and optionally reason and expires.");
        }

        return table.ReadRows().SkipWhile(row => !IsHeader(row.Fields)).Skip(1).Take(MaxRows + 1).ToList() switch
        {
            [] => throw new SetupException("There are no rows below the header."),
            { Count: > MaxRows } => throw new SetupException(
                $"A file can have {MaxRows} rows. Split it into several files."),
            var rows => (header, rows),
        };
    }

    private NewEntry? ParseRow(Column[] columns, string[] fields, ValueFormats formats, out string? error)
    {
        var value = Get(Column.Value).AsSpan();
        var expires = Get(Column.Expires);
        var expiry = expires is null ? null : formats.ReadTime(expires, zone)?.ToUniversalTime();
        error = fields.Where((_, at) => columns.ElementAtOrDefault(at) == Column.Unnamed).Any(one => one.Length > 0)
                ? "A field has no column. Put text that contains a comma or semicolon in quotes."
            : SpreadsheetId.Repair(ref value) is not null
                ? "A spreadsheet has damaged the value. Format its column as text."
            : expires is not null && expiry is null ? "The expiry is not a date. Write it as year-month-day."
            : null;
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
