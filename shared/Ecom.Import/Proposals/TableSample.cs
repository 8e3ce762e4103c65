using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Proposals;

/// <summary>The first rows of a table, by column.</summary>
internal sealed class TableSample
{
    private const int MaxValueLength = 500;
    private const int MaxRows = 3000;
    private const int MaxCells = 60_000;
    private const int MaxColumns = 1000;

    public TableSample(Table table, int headerRow)
    {
        (Table, HeaderRow, Header) = (table, headerRow, TableHeader.GetNames(table, headerRow));
        var width = Math.Min(Header.Length, MaxColumns);
        var rows = ReadRows().Take(Math.Min(MaxRows, MaxCells / Math.Max(1, width)))
            .Select(row => GetCells(row).Take(width).ToArray()).ToArray();
        var keys = ColumnName.GetIndexes(Header, isCommon: true).ToLookup(one => one.Value, one => one.Key);
        RowCount = rows.Length;
        Columns =
        [
            .. from column in Header.Take(width).Index()
               where column.Item is not (TableHeader.LineColumn or TableHeader.ReasonColumn)
               let key = ColumnName.Normalise(column.Item)
               let isUsable = key.Length > 0 && keys[column.Index].Contains(key)
                   && !column.Item.Contains(Mappings.Columns.Join, StringComparison.Ordinal)
               select new SampledColumn(
                   column.Index,
                   isUsable ? column.Item : TableHeader.GetNumberedName(column.Index),
                   Array.ConvertAll(rows, row => row[column.Index]))
               {
                   Keys = [.. keys[column.Index].Select(one => one.Replace("cents", "")), .. GetAliases(column.Item)],
               },
        ];
    }

    public Table Table { get; }

    public int HeaderRow { get; }

    public string[] Header { get; }

    public SampledColumn[] Columns { get; }

    public int RowCount { get; }

    /// <summary>The name of the file, sheet or archive entry, without an extension.</summary>
    public string Stem => GetStem(Table);

    public static string GetStem(Table table) => Path.GetFileName(table.Name.Split(", ")[^1]).Split('.')[0];

    /// <summary>Returns the column with a name, or the columns that it joins; null if there is none.</summary>
    public SampledColumn? Find(string? name) => name?.Split(Mappings.Columns.Join)
        .Select(part => Array.Find(Columns, column => Questions.Alike.Equals(column.Name, part.Trim()))).ToArray()
        is { } parts && !parts.Contains(null) ? SampledColumn.Join(parts!) : null;

    /// <summary>Returns an action that adds the values of any row to the words of some columns.</summary>
    public static Action<TableReader> Watch(SampledColumn[] columns) => row =>
    {
        foreach (var column in columns)
        {
            if (column.Words.Count < SampledColumn.MaxWords && GetCell(row, column.Index) is [_, ..] cell)
            {
                column.Words.GetAlternateLookup<ReadOnlySpan<char>>().Add(cell);
            }
        }
    };

    // "id" in users.csv is the user's id, and "Quantity (pcs)" is the quantity.
    private string[] GetAliases(string name)
    {
        if (name.Split('(', '（', ')', '）') is [var bare, { Length: <= 3 } and not "%", ""])
        {
            return [ColumnName.Normalise(bare)];
        }

        var (key, subject) = (ColumnName.Normalise(name), ColumnName.Normalise(Stem).TrimEnd('s'));
        var isOfSubject = key is "id" or "name" && CommonNames.Rank(subject + "id", Targets.Location) is null;
        return isOfSubject ? [subject + key] : [];
    }

    private static IEnumerable<string?> GetCells(TableReader row) =>
        Enumerable.Range(0, row.Count).Select(column => GetCell(row, column) is [_, ..] cell ? $"{cell}" : null);

    private static ReadOnlySpan<char> GetCell(TableReader row, int column)
    {
        // Exports put an apostrophe before a minus sign, so that spreadsheets don't see a formula.
        var cell = row[column] is ['\'', '-', ..] ? row[column][1..] : row[column];
        return CellValues.IsMissing(cell) ? [] : cell[..Math.Min(cell.Length, MaxValueLength)];
    }

    // A report that groups its rows ends each group with "Total" and the group's name.
    private static bool IsSum(TableReader row) => GetCells(row).OfType<string>().FirstOrDefault() is { } label
        && (CellValues.IsTotal(label) || (CellValues.IsTotal(label.Split(' ')[0]) && GetCells(row).Contains(null)));

    private IEnumerable<TableReader> ReadRows()
    {
        using var rows = Table.Open(Header);
        var shape = new RowShape(Header, 0, RecordKind.Orders);
        for (var row = 0; rows.Read(); row++)
        {
            if (row > HeaderRow && shape.FindError(rows) is null && !rows.IsBlank && !shape.RepeatsHeader(rows)
                && !shape.IsFooter(rows) && !IsSum(rows))
            {
                yield return rows;
            }
        }
    }
}
