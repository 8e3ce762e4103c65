using System.Text.Json;
using Ecom.Import.Vendors;

namespace Ecom.Import.Tables;

/// <summary>Objects as rows. Nested fields become columns named by their path, such as <c>geo.country</c>.</summary>
/// <remarks>
/// Nested arrays expand into rows: an order with three items has three rows, each with the order's fields. Key-value
/// pairs become columns named by their key.
/// </remarks>
/// <param name="format">The description of the format.</param>
/// <param name="objects">The objects with their lines. They are enumerated for each reader.</param>
/// <param name="header">The columns; null for those of the first objects.</param>
public sealed class ObjectTable(
    string format, IEnumerable<(int Line, JsonElement Item)> objects, string[]? header = null) : Table
{
    private const int MaxSampled = 500;

    public override string Format => format;

    public override IReadOnlyList<string[]> Head { get; } = [header ?? FindPaths(objects.Select(one => one.Item))];

    public override TableReader Open(IReadOnlyList<string> columns) =>
        new CellReader(ReadRows(columns.Count == 0 ? Head[0] : [.. columns]));

    private static string[] FindPaths(IEnumerable<JsonElement> items) =>
        [.. items.Take(MaxSampled).SelectMany(JsonCells.Flatten).SelectMany(row => row.Keys).Distinct()];

    private IEnumerable<CellRow> ReadRows(string[] columns)
    {
        // The names of the columns are the first row, as in other tables.
        yield return new(0, columns);

        var flatten = ComputedColumns.GetFlatten(columns);
        foreach (var (line, item) in objects)
        {
            var error = item.ValueKind == JsonValueKind.Object ? null : "this is not a JSON object";
            foreach (var row in flatten(item))
            {
                yield return new(line, Array.ConvertAll(columns, column => GetCell(row, column)), error);
            }
        }
    }

    // The column "params.*" holds everything inside "params" as a JSON object.
    private static string? GetCell(Dictionary<string, string> row, string column) =>
        row.GetValueOrDefault(column) ?? (column is [.., '.', '*'] ? SerializeNested(row, column[..^1]) : null);

    private static string? SerializeNested(Dictionary<string, string> row, string prefix)
    {
        var inside = row.Where(cell => cell.Key.StartsWith(prefix, StringComparison.Ordinal))
            .ToDictionary(cell => cell.Key[prefix.Length..], cell => cell.Value);
        return inside.Count > 0 ? JsonSerializer.Serialize(inside) : null;
    }
}
