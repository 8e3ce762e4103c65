using System.Text.RegularExpressions;
using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>Finds the header of a table whose column names are unknown.</summary>
public static partial class TableHeader
{
    /// <summary>The header row of a table without a header.</summary>
    public const int None = -1;

    /// <summary>A column that is added to rejected rows. An import of the corrected file ignores it.</summary>
    public const string LineColumn = "rejected line";

    /// <inheritdoc cref="LineColumn"/>
    public const string ReasonColumn = "rejected because";

    private const double MinFilledShare = 0.7;
    private const int NamesPerNumber = 5;

    /// <summary>Returns the index of the first nearly full row if it consists of names, or else None.</summary>
    public static int Find(Table table)
    {
        var filled = table.Head.Select(row => row.Where(cell => !CellValues.IsMissing(cell)).ToArray())
            .Select(row => IsBanner(row) ? [] : row).ToArray();
        var widest = filled.Select(row => row.Length).DefaultIfEmpty().Max();
        var first = Array.FindIndex(filled, row => row.Length >= widest * MinFilledShare);
        return first < 0 ? None : Array.FindLastIndex(filled, first, row => row.Length * 2 > widest
            && row.Count(cell => !cell.Any(char.IsLetter) && cell.Any(char.IsDigit)) * NamesPerNumber < row.Length
            && !row.Any(cell => CellValues.IsEmail(cell) || DateFormat.IsDate(cell)));
    }

    /// <summary>Returns the names in a header row, or numbered names for <see cref="None"/>.</summary>
    public static string[] GetNames(Table table, int row) => row != None ? table.Head[row]
        : [.. Enumerable.Range(0, table.Head.Where(cells => cells.Length > 1).CountBy(cells => cells.Length)
            .DefaultIfEmpty().MaxBy(width => width.Value).Key).Select(GetNumberedName)];

    /// <summary>Returns the name by which a mapping can refer to any column: "Column 1" for the index 0.</summary>
    public static string GetNumberedName(int index) => $"Column {index + 1}";

    /// <summary>Returns whether two headers have the same names, in any order.</summary>
    public static bool AreSame(IEnumerable<string> one, IEnumerable<string> other) =>
        Normalise(one).ToHashSet().SetEquals(Normalise(other));

    /// <summary>Returns the currency of a title such as "All amounts in USD"; null if there is none.</summary>
    public static string? FindCurrency(Table table, int row) => table.Head.Take(row).SelectMany(cells => cells)
        .Select(cell => AmountsIn().Match(cell)).FirstOrDefault(match => match.Success)?.Groups[1].Value;

    // A title that spans several columns may be repeated in each of them.
    private static bool IsBanner(string[] row) =>
        row.Zip(row.Skip(1)).Count(pair => pair.First == pair.Second && pair.First.Any(char.IsLetter)) * 2 > row.Length;

    private static IEnumerable<string> Normalise(IEnumerable<string> names) =>
        names.Except(["", LineColumn, ReasonColumn]).Select(ColumnName.Normalise);

    [GeneratedRegex(@"\b[Aa]mounts in ([A-Z]{3})\b")]
    private static partial Regex AmountsIn();
}
