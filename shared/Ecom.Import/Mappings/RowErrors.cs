namespace Ecom.Import.Mappings;

/// <summary>Collects the errors in the rows of one order, product, customer, payment or event.</summary>
public sealed class RowErrors
{
    private readonly List<(Record Row, string Reason)> _found = [];

    public IReadOnlyList<(Record Row, string Reason)> Found => _found;

    public void Add(Record row, string reason) => _found.Add((row, reason));
}

/// <summary>The rejected rows by table and line, which are written to a file for correction.</summary>
public sealed class RejectedRows
{
    private readonly Dictionary<(int Table, int Line), (string Reason, bool IsFaulty)> _rows = [];

    /// <summary>The number of invalid rows.</summary>
    public int Count { get; private set; }

    /// <summary>The number of rows held back because another row of their order is invalid.</summary>
    public int HeldBack => _rows.Count - Count;

    /// <summary>The number of invalid rows by reason. Reasons contain no cell values.</summary>
    public SortedDictionary<string, int> Reasons { get; } = new(StringComparer.Ordinal);

    public void Add(int table, int line, string reason)
    {
        if (!_rows.TryGetValue((table, line), out var known) || !known.IsFaulty)
        {
            _rows[(table, line)] = (reason, true);
            Count++;
            Reasons[reason] = Reasons.GetValueOrDefault(reason) + 1;
        }
    }

    /// <summary>Holds back all rows of an order, so that it can be corrected and sent complete.</summary>
    public void Add(IReadOnlyList<Record> rows, RowErrors errors)
    {
        foreach (var (row, reason) in errors.Found)
        {
            Add(row.Table.Number, row.Line, reason);
        }

        var first = errors.Found[0].Row;
        foreach (var row in rows)
        {
            _rows.TryAdd((row.Table.Number, row.Line), ($"kept back with line {first.Line}", false));
        }
    }

    /// <summary>Returns the rejection reasons of a table, by line.</summary>
    public IReadOnlyDictionary<int, string> GetReasons(MappedTable table) =>
        _rows.Where(row => row.Key.Table == table.Number).ToDictionary(row => row.Key.Line, row => row.Value.Reason);
}
