namespace Ecom.Import.Mappings;

/// <summary>What is wrong with the rows of one order, product, customer, payment or event.</summary>
public sealed class Faults
{
    private readonly List<(Record Row, string Reason)> _found = [];

    public IReadOnlyList<(Record Row, string Reason)> Found => _found;

    public void Add(Record row, string reason) => _found.Add((row, reason));
}

/// <summary>Rows that cannot be taken, by table and line, to be written to a file and corrected.</summary>
public sealed class RejectedRows
{
    private readonly Dictionary<(int Table, int Line), (string Reason, bool IsFaulty)> _rows = [];

    /// <summary>Rows that are at fault themselves.</summary>
    public int Count { get; private set; }

    /// <summary>Rows that are kept back because another row of their order is at fault.</summary>
    public int HeldBack => _rows.Count - Count;

    /// <summary>Faulty rows by reason, values left out.</summary>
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

    /// <summary>Keeps back the rows of an order, so that it can be corrected and sent whole.</summary>
    public void Add(IReadOnlyList<Record> rows, Faults faults)
    {
        foreach (var (row, reason) in faults.Found)
        {
            Add(row.Table.Number, row.Line, reason);
        }

        var first = faults.Found[0].Row;
        foreach (var row in rows)
        {
            _rows.TryAdd((row.Table.Number, row.Line), ($"kept back with line {first.Line}", false));
        }
    }

    /// <summary>Why rows of a table were rejected, by line.</summary>
    public IReadOnlyDictionary<int, string> Of(MappedTable table) =>
        _rows.Where(row => row.Key.Table == table.Number).ToDictionary(row => row.Key.Line, row => row.Value.Reason);
}
