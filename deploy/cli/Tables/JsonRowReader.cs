using System.Text.Json;

namespace Ecom.Cli.Tables;

/// <summary>Reads JSON objects as the rows of a <see cref="JsonTable"/>.</summary>
internal sealed class JsonRowReader(IEnumerator<(int Line, JsonElement Item)> items, IReadOnlyList<string> columns)
    : CellReader
{
    private readonly Dictionary<string, int> _places = columns.Index()
        .DistinctBy(column => column.Item).ToDictionary(column => column.Item, column => column.Index);

    private IReadOnlyList<Dictionary<string, string>>? _rows;
    private int _next;

    public override bool Read()
    {
        if (_rows is null)
        {
            // The names of the columns are the first row, as in other tables.
            (_rows, Cells) = ([], [.. columns]);
            return true;
        }

        if (_next == _rows.Count)
        {
            if (!items.MoveNext())
            {
                return false;
            }

            (Line, _rows, _next) = (items.Current.Line, JsonCells.Of(items.Current.Item), 0);
            Fault = items.Current.Item.ValueKind == JsonValueKind.Object ? null : "this is not a JSON object";
        }

        Cells = new string?[columns.Count];
        foreach (var (path, value) in _rows[_next++])
        {
            if (_places.TryGetValue(path, out var place))
            {
                Cells[place] = value;
            }
        }

        return true;
    }

    public override void Dispose() => items.Dispose();
}
