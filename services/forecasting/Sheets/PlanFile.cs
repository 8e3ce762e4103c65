using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Hosting.Http;
using Ecom.Import;
using Ecom.Import.Mappings;
using Ecom.Import.Tables;
using Ecom.Uploads;

namespace Ecom.Forecasting.Sheets;

/// <summary>An uploaded planning spreadsheet. Valid lines are accepted and invalid ones are reported.</summary>
internal sealed class PlanFile
{
    private const int MaxLines = 20_000;

    // The same name at a greater distance is another year's.
    private const int MaxMovedDays = 180;

    private static readonly JsonSerializerOptions _withFields = new() { IncludeFields = true };

    private readonly PlanSheet[] _sheets;
    private readonly List<PlanLine> _lines = [];
    private readonly Dictionary<PlanLine, PlanLine> _originals = [];
    private readonly Dictionary<PlanLine, (string Field, string Reason)> _rejected = [];
    private readonly List<(PlanLine Line, string Key, bool IsNew, bool IsSame)> _saved = [];
    private readonly List<string> _ignored = [];
    private readonly List<string> _warnings = [];

    // A workbook may have a sheet for each kind of plan, or sheets with the same columns, such as one per supplier.
    private PlanFile(PlanSheet[] sheets, PlanColumns columns, SheetRequest request)
    {
        var kind = Path.GetFileName(request.Http.Path.Value) ?? "";
        var best = sheets.MaxBy(sheet => (
            columns.HasRequired(sheet.Columns),
            ColumnName.Normalise(sheet.Name) == ColumnName.Normalise(kind),
            sheet.Columns.Count))!;
        _sheets = Array.FindAll(sheets, sheet => TableHeader.AreSame(sheet.Headings, best.Headings));
        foreach (var sheet in sheets.Except(_sheets))
        {
            Warn($"The sheet \"{sheet.Name}\" was not read, because its columns differ from those of \"{best.Name}\".");
        }

        foreach (var sheet in _sheets)
        {
            columns.Validate(sheet.Headings);
            AddLines(sheet, new(request.Dates, request.DecimalSign, request.Ids), request.Shop.BaseCurrency);
        }
    }

    /// <param name="request">The request whose body is the file.</param>
    /// <param name="required">The required columns.</param>
    /// <param name="optional">The optional columns.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <exception cref="BadHttpRequestException">The body is not a valid file with these columns.</exception>
    public static async Task<PlanFile> ReadAsync(
        SheetRequest request, string[] required, string[] optional, CancellationToken cancellation)
    {
        using var body = new MemoryStream();
        await request.Http.Body.CopyToAsync(body, cancellation);
        var (bytes, columns) = (body.ToArray(), new PlanColumns(required, optional));
        try
        {
            var tables = Upload.Open(() => new MemoryStream(bytes), Upload.GetFormat(request.Http, request.Separator));
            var file = new PlanFile([.. tables.Select(table => PlanSheet.Open(table, columns))], columns, request);
            return file._lines.Count > 0 ? file : throw new SetupException("There are no lines below the header.");
        }
        catch (SetupException unreadable)
        {
            throw Upload.Refuse(unreadable);
        }
    }

    /// <summary>Parses the lines in order and rejects those that cannot be parsed.</summary>
    /// <exception cref="BadHttpRequestException">The sender must choose a format. Save nothing before this.</exception>
    public IEnumerable<(PlanLine Line, T Value)> Read<T>(Func<PlanLine, T> read)
    {
        foreach (var line in _lines)
        {
            T sent;
            try
            {
                sent = line.Error is { } error ? throw new InvalidFieldException("line", error) : read(line);
            }
            catch (InvalidFieldException wrong)
            {
                Reject(line, wrong.Column, wrong.Message);
                continue;
            }

            yield return (line, sent);
        }
    }

    /// <summary>Parses one line for each key. Lines that contradict each other are all rejected.</summary>
    public IEnumerable<(PlanLine Line, T Value)> ReadUnique<T>(Func<PlanLine, T> read, Func<T, string> getKey)
    {
        foreach (var lines in Read(read).GroupBy(one => getKey(one.Value)))
        {
            var first = lines.First();
            var other = lines.Skip(1).FirstOrDefault(one => !AreSame(one.Value, first.Value)).Line;
            foreach (var (line, _) in lines)
            {
                _originals[line] = first.Line;
            }

            if (other is null)
            {
                yield return first;
            }
            else
            {
                RejectConflict(lines.Key, first.Line, other);
            }
        }
    }

    /// <summary>Reports a line as invalid.</summary>
    public void Reject(PlanLine line, string field, string reason) => _rejected.TryAdd(line, (field, reason));

    /// <summary>Reports that an entry was saved.</summary>
    /// <param name="line">The entry's first line.</param>
    /// <param name="key">The text that identifies the entry.</param>
    /// <param name="before">What was stored before, or null if the entry is new.</param>
    /// <param name="after">What is stored now.</param>
    public void Saved(PlanLine line, string key, object? before, object? after) =>
        _saved.Add((line, key, before is null, before is not null && AreSame(before, after)));

    public void Warn(string warning) => _warnings.Add(ErrorText.Shorten(warning));

    /// <summary>Warns of new entries without an id that may be stored ones, moved to other days.</summary>
    /// <param name="stored">The entries from before the upload.</param>
    public void WarnOfMoved(IEnumerable<(string Id, string Name, DateOnly FirstDay)> stored)
    {
        var others = stored.ExceptBy(_saved.Select(one => one.Key), one => one.Id).ToLookup(one => one.Name);
        foreach (var (line, key, _, _) in _saved.Where(one => one.IsNew && one.Line.Text("id") is null))
        {
            var day = line.RequiredDay("firstDay").DayNumber;
            if (others[line.RequiredText("name")]
                .FirstOrDefault(one => Math.Abs(one.FirstDay.DayNumber - day) <= MaxMovedDays).Id is { } old)
            {
                Warn($"\"{key}\" was added, and \"{old}\" still exists. If it has moved, delete the old one. "
                    + "With an id column, a line replaces its entry even if the days change.");
            }
        }
    }

    /// <summary>Returns the result of the import.</summary>
    public FileResponse ToResponse()
    {
        WrongLine[] rejected =
        [
            .. from line in _lines
               let why = _rejected.GetValueOrDefault(_originals.GetValueOrDefault(line, line))
               where why.Field is not null
               let sheet = _sheets.Length > 1 ? $"{line.Sheet.Name}: " : ""
               select new WrongLine(line.Number, why.Field, ErrorText.Shorten(sheet + why.Reason)),
        ];
        return new FileResponse(
            _lines.Count,
            _lines.Count - rejected.Length,
            _sheets[0].Format,
            rejected,
            [.. _saved.Where(one => one.IsNew).Select(one => one.Key)],
            [.. _saved.Where(one => !one.IsNew && !one.IsSame).Select(one => one.Key)],
            _saved.Count(one => one.IsSame),
            _sheets[0].Columns.ToDictionary(column => column.Key, column => _sheets[0].Headings[column.Value]),
            [.. _ignored.Distinct()],
            _warnings);
    }

    private void AddLines(PlanSheet sheet, ValueFormats formats, string currency)
    {
        var rows = sheet.Rows.Take(MaxLines + 1).ToList();
        if (_lines.Count + rows.Count > MaxLines)
        {
            throw new SetupException($"At most {MaxLines} lines per file.");
        }

        // A promotion may be named "Total", but a row of totals has no other words and no days.
        if (rows is [_, .., var last]
            && !last.Fields.Any(field => DateFormat.IsDate(field) && NumberText.Read(field, '.') is null)
            && Array.FindAll(last.Fields, field => field.Any(char.IsLetter)) is [var label]
            && CellValues.IsTotal(label))
        {
            rows.Remove(last);
            Warn($"Line {last.Line} was skipped as a row of totals.");
        }

        foreach (var column in sheet.Columns.Where(one => one.Key is "productId" or "number"))
        {
            formats.UngroupIds(rows.Select(row => row.Fields), column.Value);
        }

        foreach (var line in rows.Select(row => new PlanLine(sheet, row, formats, currency)))
        {
            _lines.Add(line);
            line.ObserveFormats();
        }

        _ignored.AddRange(
            from column in sheet.Headings.Index()
            where !sheet.Columns.ContainsValue(column.Index)
            where column.Item.Length > 0 || rows.Exists(row => row.Fields.ElementAtOrDefault(column.Index)?.Length > 0)
            select column.Item.Length > 0 ? ErrorText.Shorten(column.Item) : TableHeader.GetNumberedName(column.Index));
    }

    private void RejectConflict(string key, PlanLine first, PlanLine other)
    {
        var column = first.Sheet.Columns.Keys.OrderBy(name => name != "supplier")
            .FirstOrDefault(name => first.Cell(name) != other.Cell(name), "line");
        var (what, rule) = column == "supplier"
            ? ("suppliers", "It can have only one supplier. ")
            : ($"values for {column}", "");
        Reject(
            first,
            column,
            $"\"{key}\" has two {what}: {Describe(first)} and {Describe(other)}. {rule}"
                + "Neither was saved: keep one line.");

        string Describe(PlanLine line) =>
            $"'{line.Cell(column)}' in line {line.Number}{(_sheets.Length > 1 ? $" of {line.Sheet.Name}" : "")}";
    }

    private static bool AreSame(object? one, object? other) => JsonNode.DeepEquals(GetValues(one), GetValues(other));

    private static JsonNode? GetValues(object? entry)
    {
        var values = JsonSerializer.SerializeToNode(entry, _withFields);
        (values as JsonObject)?.Remove("UpdatedAt");
        (values as JsonObject)?.Remove("UpdatedBy");
        return values;
    }
}
