using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Reads a table with a header, separated by commas, semicolons or tabs, plain or gzipped.</summary>
internal static class LabelledFile
{
    /// <summary>Separates the column name from the value in a feature name.</summary>
    public const string ValueSeparator = " = ";

    /// <summary>The maximum number of distinct values of a column that are encoded or shown.</summary>
    public const int MaxCategories = 30;

    private const int MaxRows = 5_000_000;

    private static readonly string[] _yes = ["true", "yes", "y", "1"];

    /// <exception cref="SetupException">
    /// The file or a column is missing or invalid. The message suggests a remedy.
    /// </exception>
    public static LabelledRows Read(FileInfo file, LabelChoice choice)
    {
        var table = TableFile.Open(ByteSource.FromFile(file.FullName))[0];
        var (header, rows) = ReadRows(file, table);
        var label = FindColumn(choice.Label);
        int[] dropped = [label, .. choice.Drop.Select(FindColumn)];
        var labels = rows.ConvertAll(row => row[label]);
        var positive = FindPositive(file, choice, labels);
        var columns = header.Index().Where(column => !dropped.Contains(column.Index))
            .SelectMany(column => FeatureColumns.Expand(table, column.Item, rows.ConvertAll(row => row[column.Index])))
            .ToArray();
        if (columns.Length == 0)
        {
            throw new SetupException($"{file.Name}: no column is left to learn from.");
        }

        var values = new float[rows.Count * columns.Length];
        for (var at = 0; at < values.Length; at++)
        {
            values[at] = columns[at % columns.Length].Values[at / columns.Length];
        }

        return new LabelledRows(
            Array.ConvertAll(columns, column => column.Name),
            values,
            [.. labels.Select(value => value.Equals(positive, StringComparison.OrdinalIgnoreCase))],
            positive);

        int FindColumn(string name) => header.FindIndex(
            column => column.Equals(name.Trim(), StringComparison.OrdinalIgnoreCase)) is var at and >= 0
                ? at : throw new SetupException($"{file.Name} has no column '{name}'. It has: {ListNames(header)}.");
    }

    private static (List<string> Header, List<string[]> Rows) ReadRows(FileInfo file, Table source)
    {
        using var table = source.Open([]);
        var header = table.Read() ? ReadFields(table) : [];
        var rows = new List<string[]>();
        while (table.Read())
        {
            if (table.IsBlank)
            {
                continue;
            }

            if (table.Count != header.Count || rows.Count == MaxRows)
            {
                throw new SetupException(rows.Count == MaxRows ? $"{file.Name} has more than {MaxRows:N0} rows."
                    : $"{file.Name} row {rows.Count + 1}: {table.Count} fields where the header has {header.Count}.");
            }

            rows.Add([.. ReadFields(table)]);
        }

        return rows.Count > 0 ? (header, rows)
            : throw new SetupException($"{file.Name}: a header and rows below it are needed; there are no rows.");
    }

    private static List<string> ReadFields(TableReader row) =>
        [.. Enumerable.Range(0, row.Count).Select(column => row[column].ToString())];

    private static string FindPositive(FileInfo file, LabelChoice choice, List<string> labels)
    {
        var values = labels.Distinct(StringComparer.OrdinalIgnoreCase).Take(MaxCategories).ToArray();
        if (values.Contains(""))
        {
            throw new SetupException($"{file.Name} row {labels.IndexOf("") + 1}: '{choice.Label}' is empty.");
        }

        if (values.Length < 2)
        {
            throw new SetupException(
                $"{file.Name}: every '{choice.Label}' is '{values[0]}'; two classes are required.");
        }

        if (choice.Positive is { } wanted)
        {
            return labels.Find(value => value.Equals(wanted.Trim(), StringComparison.OrdinalIgnoreCase))
                ?? throw new SetupException(
                    $"{file.Name}: no '{choice.Label}' is '{wanted}'. There are: {ListNames(values)}.");
        }

        var yes = values.Where(value => _yes.Contains(value, StringComparer.OrdinalIgnoreCase)).ToArray();
        return values.Length == 2 && yes.Length == 1 ? yes[0] : throw new SetupException(
            $"{file.Name}: say with --positive which '{choice.Label}' counts as yes. There are: {ListNames(values)}.");
    }

    private static string ListNames(IReadOnlyList<string> names) =>
        string.Join(", ", names.Take(MaxCategories)) + (names.Count > MaxCategories ? ", …" : "");
}
