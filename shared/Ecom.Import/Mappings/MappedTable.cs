using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Ecom.Import.Orders;
using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>A table together with the mapping of its columns.</summary>
public sealed class MappedTable
{
    public const string Nameless = "without a name";

    private readonly int _headerRow;
    private readonly string[] _header;
    private readonly FrozenDictionary<string, int> _indexes;
    private readonly Regex? _fees;

    /// <param name="table">The table.</param>
    /// <param name="mapping">The mapping of its columns.</param>
    /// <param name="headerRow">The index of the header row, or <see cref="TableHeader.None"/>.</param>
    /// <param name="number">The number that identifies the table within an import.</param>
    public MappedTable(Table table, Mapping mapping, int headerRow, int number)
    {
        (Table, Mapping, Number, _headerRow) = (table, mapping, number, headerRow);
        var names = TableHeader.GetNames(table, headerRow);

        // Fields that are missing from the first objects may appear later.
        var mapped = mapping.Fields.Values.SelectMany(columns => columns.Names);
        _header = table is ObjectTable ? [.. names.Union(mapped)] : names;
        MappedFields = LocateFields(ColumnName.GetIndexes(names, mapping.IsCommon));
        Fields = Array.ConvertAll(MappedFields, field => field.Target);
        _indexes = Fields.Index().ToFrozenDictionary(field => field.Item, field => field.Index);
        HeaderCurrency = FindCurrency(names) ?? TableHeader.FindCurrency(table, headerRow);
        NotRead = mapping.IsCommon ? [.. names.Where((name, at) => name.Length > 0 && !GetFields(at).Any())] : [];
        _fees = mapping.Fees is { } fees ? new(fees, RegexOptions.NonBacktracking | RegexOptions.IgnoreCase) : null;
    }

    public Table Table { get; }

    public Mapping Mapping { get; }

    public int Number { get; }

    /// <summary>The prefix of the message ids.</summary>
    public string Source => Mapping.Source ?? Mapping.Name;

    /// <summary>Fields that the table has, in the order of a record's values.</summary>
    public IReadOnlyList<string> Fields { get; }

    internal MappedField[] MappedFields { get; }

    /// <summary>Names of the columns.</summary>
    public IReadOnlyList<string> Header => _header;

    /// <summary>The currency that the header or a title names; null if there is none.</summary>
    internal string? HeaderCurrency { get; }

    /// <summary>The unmapped columns. Empty for known exports, whose extra columns are expected.</summary>
    public IReadOnlyList<string> NotRead { get; }

    /// <summary>What the numbers say about their format, once all rows have been read.</summary>
    public NumberReadings Numbers { get; } = new();

    public DateReadings Times { get; } = new();

    /// <summary>Dates of birth can have another format than the times in the table.</summary>
    internal DateReadings Birthdays { get; } = new();

    /// <summary>Whether any time names no zone.</summary>
    public bool HasLocalTimes { get; internal set; }

    /// <summary>Sees every row that is read.</summary>
    internal Action<TableReader>? Observer { get; init; }

    public ExportFacts Export { get; } = new();

    /// <summary>The fields whose ids are read without their thousands separators.</summary>
    public IReadOnlyList<string> Ungrouped { get; set; } = [];

    /// <summary>Rows that were read, without blank ones.</summary>
    public int Rows { get; internal set; }

    /// <summary>The number of rows skipped because their event is not imported, by event name.</summary>
    public SortedDictionary<string, int> LeftOut { get; } = new(StringComparer.Ordinal);

    /// <summary>Counts of the unreadable values of <see cref="OptionalFields"/>, by field.</summary>
    public SortedDictionary<string, int> Ignored { get; } = new(StringComparer.Ordinal);

    /// <summary>Sentences for the summary about what was inferred from the table.</summary>
    public IReadOnlyList<string> Notes { get; set; } = [];

    /// <summary>Whether questions are open, so that the table is only read for a preview.</summary>
    public bool IsProvisional { get; set; }

    /// <summary>What goes before the order numbers of a further store. Set it before reading the rows.</summary>
    public string OrderPrefix { get; set; } = "";

    /// <summary>Whether identical rows of an order count.</summary>
    public RepeatedRows RepeatedRows { get; set; }

    /// <summary>Whether the mapping has no order numbers, so that they are derived from buyer and time.</summary>
    public bool DerivesOrders =>
        !Has(Targets.Order) && Mapping.Fields.GetValueOrDefault(Targets.Order) is not { Names.Count: > 0 };

    /// <summary>Returns the indexes of the columns that a field reads, in order of preference.</summary>
    public IEnumerable<int> GetSources(string target) => Has(target) ? MappedFields[IndexOf(target)].Sources : [];

    public void Ignore(string target) => Ignored[target] = Ignored.GetValueOrDefault(target) + 1;

    /// <summary>Returns whether the table has a field. Individual rows may still have no value.</summary>
    public bool Has(string target) => _indexes.ContainsKey(target);

    /// <summary>Returns the place of a field among the values of a record; -1 if the table lacks it.</summary>
    internal int IndexOf(string target) => _indexes.TryGetValue(target, out var at) ? at : -1;

    /// <summary>Returns the fields that are read from a column.</summary>
    public IEnumerable<string> GetFields(int column) =>
        MappedFields.Where(field => field.Sources.Contains(column)).Select(field => field.Target);

    /// <summary>Returns the raw and the translated value of a field.</summary>
    public (string? Raw, string? Translated) GetValue(string target, string?[] values) =>
        IndexOf(target) is >= 0 and var at ? (values[at], MappedFields[at].Words.Translate(values[at])) : default;

    /// <summary>The decimal separator, resolved once all rows have been read.</summary>
    public char DecimalSeparator { get; set; } = '.';

    /// <summary>The format of the dates, resolved once all rows have been read.</summary>
    public DateFormat Dates { get; set; } = DateFormat.DayFirst;

    /// <summary>The time zone of times without one.</summary>
    public TimeZoneInfo Zone { get; set; } = TimeZoneInfo.Utc;

    /// <summary>The currency of amounts without one; null for the shop's currency.</summary>
    public string? Currency { get; set; }

    /// <summary>An ambiguous currency symbol found in the amounts, such as "$"; null if there is none.</summary>
    public string? SharedSign { get; internal set; }

    /// <summary>Resolves a row's currency code or symbol.</summary>
    public string? ResolveCurrency(string? raw) => raw is null || raw == SharedSign ? Currency : raw;

    /// <summary>Whether a product code stands for postage or another fee.</summary>
    public bool IsFee(string product) => _fees?.IsMatch(product) == true;

    /// <summary>Reads all non-blank rows.</summary>
    /// <param name="reject">Receives the line number and the reason for each unreadable row.</param>
    public IEnumerable<Record> Read(Action<int, string> reject) => new RecordReader(this, reject).Read();

    /// <summary>Opens the raw rows below the header.</summary>
    public TableReader OpenRaw()
    {
        var rows = Table.Open(_header);
        for (var row = 0; row <= _headerRow; row++)
        {
            rows.Read();
        }

        return rows;
    }

    // The placeholders of a line's format are not named like columns.
    private MappedField[] LocateFields(Dictionary<string, int> columns)
    {
        var added = UnpackedReader.AddedColumns(Mapping);
        var hasPlaceholders = Mapping.Packed is { Line: not null } or { CountsProducts: true };
        foreach (var (index, name) in (hasPlaceholders ? _header : _header.Concat(added)).Index())
        {
            columns.TryAdd(ColumnName.Normalise(name), index);
            columns.TryAdd(ColumnName.Normalise(TableHeader.GetNumberedName(index)), index);
        }

        var placeholders = (hasPlaceholders ? added : []).Index()
            .ToDictionary(name => name.Item.Trim('{', '}'), name => name.Index + _header.Length);
        return [.. MappedField.CreateAll(Mapping, columns, placeholders)];
    }

    private string? FindCurrency(string[] names) => MappedFields
        .Where(field => field.IsMoney).OrderBy(field => !Targets.IsPrice(field.Target))
        .SelectMany(field => names.Where((_, column) => field.Sources.Contains(column)))
        .Select(name => ColumnName.Split(name).Currency).FirstOrDefault(currency => currency is not null);
}
