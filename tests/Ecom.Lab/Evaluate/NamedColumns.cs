using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate;

/// <summary>Reads selected columns of a table by name, regardless of column order and file format.</summary>
internal sealed class NamedColumns : IDisposable
{
    private readonly TableReader _rows;
    private readonly int[] _indexes;

    private NamedColumns(Table table, int headerRow, int[] indexes)
    {
        (Table, _indexes, _rows) = (table, indexes, table.Open([]));
        for (var row = 0; row <= headerRow; row++)
        {
            _rows.Read();
        }
    }

    /// <summary>The table that has the columns.</summary>
    public Table Table { get; }

    /// <summary>Line of the row in the file.</summary>
    public int Line => _rows.Line;

    /// <summary>The value of a column, by its index in the list of names.</summary>
    public ReadOnlySpan<char> this[int name] => _rows[_indexes[name]];

    /// <param name="path">The file.</param>
    /// <param name="names">The column names, compared case-insensitively.</param>
    /// <exception cref="SetupException">The file is missing or damaged, or has no header with these names.</exception>
    public static NamedColumns Open(string path, IReadOnlyList<string> names)
    {
        var tables = TableFile.Open(ByteSource.FromFile(path));
        foreach (var table in tables)
        {
            foreach (var (row, cells) in table.Head.Index())
            {
                var indexes = names.Select(name => Array.FindIndex(
                    cells, cell => cell.Equals(name, StringComparison.OrdinalIgnoreCase))).ToArray();
                if (!indexes.Contains(-1))
                {
                    return new NamedColumns(table, row, indexes);
                }
            }
        }

        throw new SetupException($"{path} line 1: a header with {string.Join(", ", names)} is needed, this is "
            + $"'{string.Join(", ", tables[0].Head[0])}'.");
    }

    /// <summary>Advances to the next non-blank row.</summary>
    /// <exception cref="SetupException">The row ends before one of the columns.</exception>
    public bool Read()
    {
        while (_rows.Read())
        {
            if (!_rows.IsBlank)
            {
                return _rows.Count > _indexes.Max() ? true
                    : throw Error($"{_indexes.Max() + 1} fields are needed, there are {_rows.Count}");
            }
        }

        return false;
    }

    /// <summary>Creates an error that includes the file name and line number.</summary>
    public SetupException Error(string problem) => new($"{Table.Name} line {Line}: {problem}.");

    public void Dispose() => _rows.Dispose();
}
