using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Ecom.Import.Events;
using Ecom.Import.Orders;
using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>A table together with the mapping of its columns.</summary>
public sealed class MappedTable
{
    public const string Nameless = "without a name";
    private const int MaxPooled = 50_000;
    private const int MaxPooledLength = 100;

    private readonly RowKeys _keys;
    private readonly int _headerRow;
    private readonly string[] _header;
    private readonly MappedField[] _fields;
    private readonly FrozenDictionary<string, int> _indexes;
    private readonly Dictionary<string, string> _pool = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string>.AlternateLookup<ReadOnlySpan<char>> _pooled;
    private readonly string[] _added;
    private readonly Regex? _fees;
    private readonly string? _headerCurrency;

    // An object with several items has a row for each.
    private int _lastLeftOut;
    private bool _isTotal;

    /// <param name="table">The table.</param>
    /// <param name="mapping">The mapping of its columns.</param>
    /// <param name="headerRow">The index of the header row, or <see cref="TableHeader.None"/>.</param>
    /// <param name="number">The number that identifies the table within an import.</param>
    public MappedTable(Table table, Mapping mapping, int headerRow, int number)
    {
        (Table, Mapping, Number, _headerRow) = (table, mapping, number, headerRow);
        _pooled = _pool.GetAlternateLookup<ReadOnlySpan<char>>();
        _added = UnpackedReader.AddedColumns(mapping);
        _keys = new RowKeys(this);
        var names = _header = TableHeader.GetNames(table, headerRow);
        var columns = ColumnName.GetIndexes(_header, mapping.IsCommon);
        if (table is ObjectTable)
        {
            // Fields that are missing from the first objects may appear later.
            _header = [.. _header.Union(mapping.Fields.Values.SelectMany(columns => columns.Names))];
        }

        var isForm = mapping.Packed is { Line: not null } or { CountsProducts: true };
        foreach (var (index, name) in (isForm ? _header : _header.Concat(_added)).Index())
        {
            columns.TryAdd(ColumnName.Normalise(name), index);
            columns.TryAdd(ColumnName.Normalise(TableHeader.GetNumberedName(index)), index);
        }

        var unpacked = (isForm ? _added : []).Index()
            .ToDictionary(name => name.Item.Trim('{', '}'), name => name.Index + _header.Length);
        _fields = [.. MappedField.CreateAll(mapping, columns, unpacked)];
        _headerCurrency = _fields.Where(field => field.IsMoney).OrderBy(field => !Targets.IsPrice(field.Target))
            .SelectMany(field => names.Where((_, column) => field.Sources.Contains(column)))
            .Select(name => ColumnName.Split(name).Currency).FirstOrDefault(currency => currency is not null)
            ?? TableHeader.FindCurrency(table, headerRow);
        NotRead = !mapping.IsCommon ? [] : [.. names.Index()
            .Where(column => column.Item.Length > 0 && !_fields.Any(field => field.Sources.Contains(column.Index)))
            .Select(column => column.Item)];
        _fees = mapping.Fees is { } fees
            ? new Regex(fees, RegexOptions.NonBacktracking | RegexOptions.IgnoreCase) : null;
        Fields = Array.ConvertAll(_fields, field => field.Target);
        _indexes = Fields.Index().ToFrozenDictionary(field => field.Item, field => field.Index);
    }

    public Table Table { get; }

    public Mapping Mapping { get; }

    public int Number { get; }

    /// <summary>The prefix of the message ids.</summary>
    public string Source => Mapping.Source ?? Mapping.Name;

    /// <summary>Fields that the table has, in the order of a record's values.</summary>
    public IReadOnlyList<string> Fields { get; }

    /// <summary>Names of the columns.</summary>
    public IReadOnlyList<string> Header => _header;

    /// <summary>The unmapped columns. Empty for known exports, whose extra columns are expected.</summary>
    public IReadOnlyList<string> NotRead { get; }

    /// <summary>What the numbers say about their format, once all rows have been read.</summary>
    public NumberReadings Numbers { get; } = new();

    public DateReadings Times { get; } = new();

    /// <summary>Dates of birth can have another format than the times in the table.</summary>
    internal DateReadings Birthdays { get; } = new();

    /// <summary>Whether any time names no zone.</summary>
    public bool HasLocalTimes { get; private set; }

    /// <summary>Sees every row that is read.</summary>
    internal Action<TableReader>? Observer { get; init; }

    public ExportFacts Export { get; } = new();

    /// <summary>The fields whose ids are read without their thousands separators.</summary>
    public IReadOnlyList<string> Ungrouped { get; set; } = [];

    /// <summary>Rows that were read, without blank ones.</summary>
    public int Rows { get; private set; }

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
    public IEnumerable<int> GetSources(string target) => Has(target) ? _fields[_indexes[target]].Sources : [];

    public void Ignore(string target) => Ignored[target] = Ignored.GetValueOrDefault(target) + 1;

    /// <summary>Returns whether the table has a field. Individual rows may still have no value.</summary>
    public bool Has(string target) => _indexes.ContainsKey(target);

    /// <summary>Returns the fields that are read from a column.</summary>
    public IEnumerable<string> GetFields(int column) =>
        _fields.Where(field => field.Sources.Contains(column)).Select(field => field.Target);

    /// <summary>Returns the raw and the translated value of a field.</summary>
    public (string? Raw, string? Translated) GetValue(string target, string?[] values) =>
        _indexes.TryGetValue(target, out var at) ? (values[at], _fields[at].Words.Translate(values[at])) : (null, null);

    /// <summary>The decimal separator, resolved once all rows have been read.</summary>
    public char DecimalSeparator { get; set; } = '.';

    /// <summary>The format of the dates, resolved once all rows have been read.</summary>
    public DateFormat Dates { get; set; } = DateFormat.DayFirst;

    /// <summary>The time zone of times without one.</summary>
    public TimeZoneInfo Zone { get; set; } = TimeZoneInfo.Utc;

    /// <summary>The currency of amounts without one; null for the shop's currency.</summary>
    public string? Currency { get; set; }

    /// <summary>An ambiguous currency symbol found in the amounts, such as "$"; null if there is none.</summary>
    public string? SharedSign { get; private set; }

    /// <summary>Resolves a row's currency code or symbol.</summary>
    public string? ResolveCurrency(string? raw) => raw is null || raw == SharedSign ? Currency : raw;

    /// <summary>Whether a product code stands for postage or another fee.</summary>
    public bool IsFee(string product) => _fees?.IsMatch(product) == true;

    /// <summary>Reads all non-blank rows.</summary>
    /// <param name="reject">Receives the line number and the reason for each unreadable row.</param>
    public IEnumerable<Record> Read(Action<int, string> reject)
    {
        using var rows = OpenRows();
        var shape = new RowShape(_header, _added.Length, Mapping.Holds);
        var last = 0;
        var isAfterBlank = false;
        while (rows.Read())
        {
            if (rows.Error is null && (rows.IsBlank || shape.RepeatsHeader(rows)
                || (isAfterBlank && shape.IsFooter(rows))))
            {
                isAfterBlank = true;
                continue;
            }

            Rows += rows.Line == last ? 0 : 1;
            last = rows.Line;
            if (shape.FindError(rows) is { } error)
            {
                if (Reject(rows, error, reject) is { } rejected)
                {
                    yield return rejected;
                }

                continue;
            }

            isAfterBlank = _isTotal = false;
            var record = ReadRow(rows, reject);
            if (!_isTotal)
            {
                Observer?.Invoke(rows);
            }

            if (record is not null)
            {
                Export.Observe(record);
                yield return record;
            }

            isAfterBlank = _isTotal;
            Rows -= _isTotal ? 1 : 0;
        }

        _pool.Clear();
        _pool.TrimExcess();
    }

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

    private TableReader OpenRows()
    {
        if (Mapping.Packed is not { } packed)
        {
            return OpenRaw();
        }

        var sharedColumn = packed.SharesQuantity ? GetSources(Targets.Quantity).FirstOrDefault(-1) : -1;
        var lines = new UnpackedReader(packed, _header, _added, sharedColumn);
        return lines.HasColumns
            ? new CellReader(lines.Unpack(OpenRaw()))
            : throw new SetupException(
                $"{Table.Name} has no column {string.Join(" or ", packed.In.Names)}, in which the lines should be.");
    }

    private Record? ReadRow(TableReader rows, Action<int, string> reject)
    {
        var values = new string?[_fields.Length];
        string? unit = null;
        for (var at = 0; at < values.Length; at++)
        {
            var field = _fields[at];
            var value = Read(field, rows);
            if (value.IsEmpty)
            {
                values[at] = field.Always;
                continue;
            }

            var isBroken = Table.HasInvalidCharacters && value.Contains('\ufffd');
            if (field.IsOptional ? isBroken || value.Length > OptionalFields.MaxLength
                : isBroken && field.Target is "description" or "buyerName" or "firstName" or "street" or "postcode")
            {
                Ignore(field.Target);
                continue;
            }

            if (isBroken)
            {
                return Reject(rows, $"{field.Target} '{value}' has letters of another encoding than the rest", reject);
            }

            if (field.IsNumber)
            {
                Numbers.Observe(value.IndexOf(Columns.Join) is > 0 and var end ? value[..end] : value);
                unit ??= field.IsMoney ? FindUnit(value) : null;
            }
            else if (field.IsTime || field.Target == "birthday")
            {
                (field.IsTime ? Times : Birthdays).Observe(value);
                HasLocalTimes = HasLocalTimes || (field.IsTime && !DateFormat.HasZone(value));
            }
            else if (field.IsId && SpreadsheetId.Repair(ref value) is { } error)
            {
                return Reject(rows, error, reject);
            }

            values[at] = value.Length > MaxPooledLength ? value.ToString() : Intern(value);
        }

        ref var currency = ref values[_indexes[Targets.Currency]];
        currency = ObserveCurrency(currency ?? unit ?? _headerCurrency);
        return CreateRecord(rows.Line, values);
    }

    // Returns a marker that holds back the row's order, which could never be completed if it were sent without this
    // row. Returns null if the order is unknown.
    private Record? Reject(TableReader rows, string error, Action<int, string> reject)
    {
        reject(rows.Line, error);
        var values = rows.Error is null ? Array.ConvertAll(_fields, ReadField) : null;
        var isOrder = values is not null && (Has(Targets.Event)
            ? GetValue(Targets.Event, values).Translated is "order" or "refund" : Mapping.Holds == RecordKind.Orders);
        var order = isOrder ? _keys.Find(RecordKind.Orders, values!, rows.Line) : null;
        return order is null ? null : new Record(this, rows.Line, RecordKind.Orders, order, values!)
        {
            IsRejected = true,
        };

        string? ReadField(MappedField field)
        {
            var value = Read(field, rows);
            _ = field.IsId && !value.IsEmpty ? SpreadsheetId.Repair(ref value) : null;
            return value.IsEmpty ? field.Always : value.ToString();
        }
    }

    private ReadOnlySpan<char> Read(MappedField field, TableReader rows) => field.Unescape(field.Read(rows)) switch
    {
        var value when CellValues.IsNullValue(value) => [],
        var id when field.IsId && Ungrouped.Contains(field.Target) => SpreadsheetId.Ungroup(id.ToString()),
        var value => value,
    };

    private static string? FindUnit(ReadOnlySpan<char> amount)
    {
        var isPlain = char.IsAsciiDigit(amount[0]) && char.IsAsciiDigit(amount[^1]);
        var unit = isPlain ? default : NumberText.FindUnit(amount);
        return unit.IsEmpty ? null : unit.ToString();
    }

    private string? ObserveCurrency(string? currency)
    {
        if (currency is null)
        {
            return null;
        }

        var code = CurrencySign.Code(currency);
        SharedSign ??= CurrencySign.Sharing(code).Count > 0 ? code : null;
        return code;
    }

    // In an event file, a purchase becomes an order line, and irrelevant events are skipped.
    private Record? CreateRecord(int line, string?[] values)
    {
        var kind = Mapping.Holds;
        if (kind == RecordKind.Events || (kind == RecordKind.Orders && Has(Targets.Event)))
        {
            var name = GetValue(Targets.Event, values).Translated;
            if (name is null or "none")
            {
                var word = GetValue(Targets.Event, values).Raw ?? Nameless;
                LeftOut[word] = LeftOut.GetValueOrDefault(word) + (line == _lastLeftOut ? 0 : 1);
                _lastLeftOut = line;
                return null;
            }

            if (kind == RecordKind.Orders)
            {
                ClearOtherTransaction(values, name == "refund");
            }

            kind = name is "order" or "refund" ? RecordKind.Orders : kind;
            if ((kind == RecordKind.Orders || OtherEvents.HasFields(name))
                && _indexes.TryGetValue(Targets.Properties, out var properties))
            {
                values[properties] = null;
            }
        }

        _isTotal = _keys.IsTotalRow(values);
        return _isTotal ? null : new Record(this, line, kind, _keys.Find(kind, values, line) ?? "", values);
    }

    // A transaction report uses the same columns for sales and refunds. A refund with an amount has no lines.
    private void ClearOtherTransaction(string?[] values, bool isRefund)
    {
        string[] unused = !isRefund ? ["refunded", "refundTime"]
            : GetValue("refunded", values).Raw is null ? ["lineShipping", "lineTax", "lineShippingTax"]
            : ["lineShipping", "lineTax", Targets.Product];
        foreach (var target in unused.Where(Has))
        {
            values[_indexes[target]] = null;
        }
    }

    // Intern the strings, because many lines share few products and customers.
    private string Intern(ReadOnlySpan<char> value)
    {
        if (_pooled.TryGetValue(value, out var known))
        {
            return known;
        }

        if (_pool.Count == MaxPooled)
        {
            _pool.Clear();
        }

        known = value.ToString();
        _pool.Add(known, known);
        return known;
    }
}
