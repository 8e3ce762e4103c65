namespace Ecom.Import.Tables;

/// <summary>Rows and columns of a file: delimited text, a sheet of a workbook, JSON or XML.</summary>
public abstract class Table
{
    /// <summary>The number of rows that are searched for the header.</summary>
    public const int HeadRows = 30;

    /// <summary>The name used in messages.</summary>
    public required string Name { get; init; }

    /// <summary>When its file was last written.</summary>
    public DateTimeOffset ModifiedAt { get; set; }

    /// <summary>A description of the format, such as "UTF-8" or "cp1252, semicolons".</summary>
    public abstract string Format { get; }

    /// <summary>Whether some characters have a different encoding from the rest and are read as U+FFFD.</summary>
    public virtual bool HasInvalidCharacters => false;

    /// <summary>The first raw rows, which include the header.</summary>
    public abstract IReadOnlyList<string[]> Head { get; }

    /// <summary>Opens a reader for all rows, including the header and any rows above it.</summary>
    /// <param name="columns">
    /// The column names in field order. Only formats without a column order, such as JSON, use them.
    /// </param>
    public abstract TableReader Open(IReadOnlyList<string> columns);

    /// <summary>Reads the first rows and disposes the reader.</summary>
    protected static List<string[]> ReadHead(TableReader reader)
    {
        using (reader)
        {
            var head = new List<string[]>();
            while (head.Count < HeadRows && reader.Read())
            {
                head.Add([.. Enumerable.Range(0, reader.Count).Select(column => reader[column].ToString())]);
            }

            return head;
        }
    }
}

/// <summary>Reads the rows of a table one by one.</summary>
public abstract class TableReader : IDisposable
{
    /// <summary>Line of the row in its file, from 1; in workbooks and JSON arrays its number.</summary>
    public int Line { get; protected set; }

    /// <summary>The reason why the row is unreadable; null if it is readable.</summary>
    public string? Error { get; protected set; }

    /// <summary>The number of fields in this row.</summary>
    public abstract int Count { get; }

    /// <summary>The unquoted, trimmed value of a column; empty if the row is shorter.</summary>
    public abstract ReadOnlySpan<char> this[int column] { get; }

    /// <summary>Whether all fields are empty.</summary>
    public bool IsBlank => FindFilled(0) < 0;

    /// <summary>Returns the first column from a start on that has a value; -1 if there is none.</summary>
    public int FindFilled(int start)
    {
        for (var column = start; column < Count; column++)
        {
            if (!this[column].IsEmpty)
            {
                return column;
            }
        }

        return -1;
    }

    /// <summary>Advances to the next row.</summary>
    public abstract bool Read();

    public abstract void Dispose();
}

/// <summary>A row of texts. Its line and its error are those of <see cref="TableReader"/>.</summary>
public readonly record struct CellRow(int Line, string?[] Cells, string? Error = null);

/// <summary>Reads a sequence of rows.</summary>
public sealed class CellReader(IEnumerable<CellRow> rows) : TableReader
{
    private readonly IEnumerator<CellRow> _rows = rows.GetEnumerator();
    private string?[] _cells = [];

    public override int Count => _cells.Length;

    public override ReadOnlySpan<char> this[int column] => column < Count ? _cells[column].AsSpan().Trim() : [];

    public override bool Read()
    {
        if (!_rows.MoveNext())
        {
            return false;
        }

        (Line, _cells, Error) = _rows.Current;
        return true;
    }

    public override void Dispose() => _rows.Dispose();
}
