using System.Text.Json;

namespace Ecom.Import.Tables;

/// <summary>Flattens a JSON object into cells named by their paths.</summary>
public sealed class JsonCells
{
    private const int MaxDepth = 16;
    private const int MaxCells = 5_000_000;

    // Scalar values are repeated in every row, and each object of a nested array gets its own row.
    private readonly Dictionary<string, string> _shared = new(StringComparer.Ordinal);
    private readonly List<Dictionary<string, string>> _rows = [];

    private JsonCells()
    {
    }

    /// <summary>Returns one row per object of a nested array, or a single row if there is no such array.</summary>
    public static IReadOnlyList<Dictionary<string, string>> Flatten(JsonElement item)
    {
        var cells = new JsonCells();
        cells.Add(cells._shared, 0, "", item, 0);
        if ((long)cells._rows.Count * cells._shared.Count > MaxCells)
        {
            throw new SetupException($"A record with {cells._shared.Count:N0} fields and a list of "
                + $"{cells._rows.Count:N0} items has more than {MaxCells:N0} cells. Export fewer fields.");
        }

        foreach (var row in cells._rows)
        {
            foreach (var (path, text) in cells._shared)
            {
                row.TryAdd(path, text);
            }
        }

        return cells._rows.Count > 0 ? cells._rows : [cells._shared];
    }

    private void Add(Dictionary<string, string> cells, int row, string path, JsonElement value, int level)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object when level < MaxDepth:
                foreach (var member in value.EnumerateObject())
                {
                    Add(cells, row, path.Length == 0 ? member.Name : $"{path}.{member.Name}", member.Value, level + 1);
                }

                break;
            case JsonValueKind.Array when level < MaxDepth:
                AddAll(cells, row, path, value, level);
                break;
            case JsonValueKind.String:
                cells.TryAdd(path, value.GetString()!);
                break;
            case JsonValueKind.Number:
                cells.TryAdd(path, PlainNumber.Format(value.GetRawText()));
                break;
            case JsonValueKind.True or JsonValueKind.False:
                cells.TryAdd(path, value.ValueKind == JsonValueKind.True ? "true" : "false");
                break;
            default:
                break;
        }
    }

    private void AddAll(Dictionary<string, string> cells, int row, string path, JsonElement values, int level)
    {
        var texts = new List<string>();
        foreach (var (index, item) in values.EnumerateArray().Index())
        {
            if (item.ValueKind != JsonValueKind.Object)
            {
                texts.Add(item.ToString());
            }
            else if (item.TryGetProperty("key", out var key) && item.TryGetProperty("value", out var value))
            {
                Add(cells, row, $"{path}.{key}", Unwrap(value), level + 1);
            }
            else
            {
                while (_rows.Count <= row + index)
                {
                    _rows.Add(new Dictionary<string, string>(StringComparer.Ordinal));
                }

                Add(_rows[row + index], row + index, path, item, level + 1);
            }
        }

        if (texts.Count > 0)
        {
            cells.TryAdd(path, string.Join(", ", texts));
        }
    }

    // BigQuery writes a value under the name of its type: {"string_value":"EUR"}.
    private static JsonElement Unwrap(JsonElement value) =>
        value.ValueKind == JsonValueKind.Object
            ? value.EnumerateObject().Select(member => member.Value)
                .FirstOrDefault(one => one.ValueKind is not (JsonValueKind.Null or JsonValueKind.Undefined))
            : value;
}
