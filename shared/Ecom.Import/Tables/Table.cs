namespace Ecom.Import.Tables;

/// <summary>Rows and columns of a file: delimited text, a sheet of a workbook, JSON or XML.</summary>
public abstract class Table
{
    /// <summary>Rows in which the header is looked for.</summary>
    public const int HeadRows = 30;

    /// <summary>What messages call it.</summary>
    public required string Name { get; init; }

    /// <summary>When its file was last written.</summary>
    public DateTimeOffset ModifiedAt { get; set; }

    /// <summary>How it is written, for people: "UTF-8", "cp1252, semicolons".</summary>
    public abstract string Form { get; }

    /// <summary>Whether some letters are of another encoding than the rest, and read as U+FFFD.</summary>
    public virtual bool HasBrokenLetters => false;

    /// <summary>The first rows as they stand; the header is among them.</summary>
    public abstract IReadOnlyList<string[]> Head { get; }

    /// <summary>Reads the rows from the first one, the header and what stands above it included.</summary>
    /// <param name="columns">
    /// Names of the columns in the order of the fields; only what has no order of its own, as JSON, looks at them.
    /// </param>
    public abstract TableReader Open(IReadOnlyList<string> columns);

    /// <summary>The first rows that a reader gives.</summary>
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

    /// <summary>Why the row as a whole cannot be read; null if it can.</summary>
    public string? Fault { get; protected set; }

    /// <summary>Fields of this row.</summary>
    public abstract int Count { get; }

    /// <summary>A field without quotes and without blanks around it; empty if the row ends before it.</summary>
    public abstract ReadOnlySpan<char> this[int column] { get; }

    /// <summary>Whether nothing stands in the row.</summary>
    public bool IsBlank
    {
        get
        {
            for (var column = 0; column < Count; column++)
            {
                if (!this[column].IsEmpty)
                {
                    return false;
                }
            }

            return true;
        }
    }

    /// <summary>Goes to the next row.</summary>
    public abstract bool Read();

    public abstract void Dispose();
}

/// <summary>A reader whose rows are made of texts.</summary>
public abstract class CellReader : TableReader
{
    protected string?[] Cells { get; set; } = [];

    public override int Count => Cells.Length;

    public override ReadOnlySpan<char> this[int column] => column < Cells.Length ? Cells[column].AsSpan().Trim() : [];
}
