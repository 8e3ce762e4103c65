using System.Text.RegularExpressions;

namespace Ecom.Import.Mappings;

/// <summary>Collects the errors in the rows of one order, product, customer, payment or event.</summary>
public sealed class RowErrors
{
    /// <summary>The errors, each with the field whose value is missing or unreadable, if that is the reason.</summary>
    public List<(Record Row, string Reason, string? Field)> Found { get; } = [];

    public void Add(Record row, string reason, string? field = null) => Found.Add((row, reason, field));
}

/// <summary>The rejected rows by table and line, which are written to a file for correction.</summary>
public sealed partial class RejectedRows
{
    private const int MaxReasons = 10_000;

    private readonly Dictionary<int, LineReasons> _tables = [];

    /// <summary>The number of invalid rows.</summary>
    public int Count { get; private set; }

    /// <summary>The number of rows held back because another row of their order is invalid.</summary>
    public int HeldBack => _tables.Values.Sum(lines => lines.Count) - Count;

    /// <summary>The number of invalid rows by reason. After 10,000 different reasons, they omit cell values.</summary>
    public SortedDictionary<string, int> Reasons { get; } = new(StringComparer.Ordinal);

    /// <summary>The number of rows that are rejected or held back because of a field.</summary>
    public Dictionary<(MappedTable Table, string Field), int> ByField { get; } = [];

    public void Add(int table, int line, string reason)
    {
        if (Reasons.Count >= MaxReasons && !Reasons.ContainsKey(reason))
        {
            reason = CellValue().Replace(reason, "…");
        }

        if (GetLines(table).Reject(line, reason))
        {
            Count++;
            Reasons[reason] = Reasons.GetValueOrDefault(reason) + 1;
        }
    }

    /// <summary>Holds back all rows of an order, so that it can be corrected and sent complete.</summary>
    public void Add(IReadOnlyList<Record> rows, RowErrors errors)
    {
        foreach (var (row, reason, _) in errors.Found)
        {
            Add(row.Table.Number, row.Line, reason);
        }

        var fields = errors.Found.Where(one => one.Field is not null).Select(one => (one.Row.Table, one.Field!));
        foreach (var key in fields.Distinct())
        {
            ByField[key] = ByField.GetValueOrDefault(key)
                + rows.Where(row => row.Table == key.Table).DistinctBy(row => row.Line).Count();
        }

        var first = errors.Found[0].Row;
        foreach (var row in rows)
        {
            GetLines(row.Table.Number).HoldBack(row.Line, first.Line);
        }
    }

    /// <summary>Returns the rejection reasons of a table, by line.</summary>
    public IReadOnlyDictionary<int, string> GetReasons(MappedTable table) => GetLines(table.Number);

    [GeneratedRegex(@"'.*'|\S*\d\S*", RegexOptions.Singleline | RegexOptions.NonBacktracking)]
    private static partial Regex CellValue();

    private LineReasons GetLines(int table) =>
        _tables.TryGetValue(table, out var lines) ? lines : _tables[table] = new LineReasons();
}
