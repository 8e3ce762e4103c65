using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Inference;

/// <summary>The first rows of a table, by column.</summary>
internal sealed class TableSample
{
    public const int MaxValueLength = 120;

    private const int MaxRows = 3000;
    private const int MaxCells = 60_000;
    private const int MaxColumns = 1000;

    public TableSample(Table table, int headerRow)
    {
        (Table, HeaderRow, Header) = (table, headerRow, TableHeader.GetNames(table, headerRow));
        var width = Math.Min(Header.Length, MaxColumns);
        var limit = Math.Min(MaxRows, MaxCells / Math.Max(1, width));
        var rows = ReadRows((table, headerRow)).Take(limit)
            .Select(row => Enumerable.Range(0, width).Select(at => GetCell(row, at)).ToArray()).ToArray();
        (RowCount, IsComplete) = (rows.Length, rows.Length < limit);
        var names = new HashSet<string> { "" };
        Columns =
        [
            .. from column in Header.Take(width).Index()
               where column.Item is not (TableHeader.LineColumn or TableHeader.ReasonColumn)
               let isUsable = names.Add(ColumnName.Normalise(column.Item))
                   && !column.Item.Contains(Mappings.Columns.Join, StringComparison.Ordinal)
               select new SampledColumn(
                   column.Index,
                   isUsable ? column.Item : TableHeader.GetNumberedName(column.Index),
                   Array.ConvertAll(rows, row => row[column.Index])),
        ];
    }

    public Table Table { get; }

    public int HeaderRow { get; }

    public string[] Header { get; }

    public IReadOnlyList<SampledColumn> Columns { get; }

    public int RowCount { get; }

    /// <summary>Whether the sample has all rows of the table.</summary>
    public bool IsComplete { get; }

    /// <summary>The name of the file, sheet or archive entry, without an extension.</summary>
    public string Stem => GetStem(Table);

    /// <summary>Further tables with the same header, such as the exports of other months.</summary>
    public List<(Table Table, int HeaderRow)> Continuations { get; } = [];

    public static string GetStem(Table table) => Path.GetFileName(table.Name.Split(", ")[^1]).Split('.')[0];

    /// <summary>Streams the values of a column in all rows of the table and its continuations.</summary>
    public IEnumerable<string> ReadAll(SampledColumn column) =>
        Continuations.Prepend((Table, HeaderRow)).SelectMany(ReadRows)
            .Select(row => GetCell(row, column.Index)).OfType<string>();

    /// <summary>Returns the sampled rows that have the same value in a column, in groups of two or more.</summary>
    public int[][] GroupRows(SampledColumn? column) =>
    [
        .. Enumerable.Range(0, RowCount).GroupBy(row => column?.Values[row])
            .Where(rows => rows.Key is not null && rows.Count() > 1).Select(rows => rows.ToArray()),
    ];

    private static string? GetCell(TableReader row, int column)
    {
        // Exports put an apostrophe before a minus sign, so that spreadsheets don't see a formula.
        var cell = row[column] is ['\'', '-', ..] ? row[column][1..] : row[column];
        return CellValues.IsMissing(cell) ? null : cell[..Math.Min(cell.Length, MaxValueLength)].ToString();
    }

    private static string? GetFirstValue(TableReader row) =>
        Enumerable.Range(0, row.Count).Select(column => GetCell(row, column)).FirstOrDefault(cell => cell is not null);

    private IEnumerable<TableReader> ReadRows((Table Table, int HeaderRow) part)
    {
        using var rows = part.Table.Open(Header);
        var shape = new RowShape(Header, 0, RecordKind.Orders);
        for (var row = 0; rows.Read(); row++)
        {
            if (row > part.HeaderRow && shape.FindError(rows) is null && !rows.IsBlank && !shape.RepeatsHeader(rows)
                && !shape.IsFooter(rows) && !CellValues.IsTotal(GetFirstValue(rows)))
            {
                yield return rows;
            }
        }
    }
}
