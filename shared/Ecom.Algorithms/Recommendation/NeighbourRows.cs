namespace Ecom.Algorithms.Recommendation;

/// <summary>A sparse matrix with each item's top neighbours and their values.</summary>
/// <remarks>Row i lies at <c>starts[i]..starts[i + 1]</c>, best first. 8 bytes per entry.</remarks>
internal sealed class NeighbourRows
{
    private readonly int[] _starts;
    private readonly int[] _items;
    private readonly float[] _values;

    private NeighbourRows(int[] starts, int[] items, float[] values)
    {
        _starts = starts;
        _items = items;
        _values = values;
    }

    public static NeighbourRows Create(ScoredItem[][] rows)
    {
        var starts = new int[rows.Length + 1];
        for (var row = 0; row < rows.Length; row++)
        {
            starts[row + 1] = checked(starts[row] + rows[row].Length);
        }

        var entries = rows.SelectMany(row => row).ToArray();
        return new NeighbourRows(
            starts, Array.ConvertAll(entries, entry => entry.Item), Array.ConvertAll(entries, entry => entry.Score));
    }

    public static NeighbourRows Read(BinaryReader reader, int rows)
    {
        var starts = RecommenderFormat.ReadArray<int>(reader, rows + 1L);
        return new NeighbourRows(
            starts,
            RecommenderFormat.ReadArray<int>(reader, starts[^1]),
            RecommenderFormat.ReadArray<float>(reader, starts[^1]));
    }

    public void Write(BinaryWriter writer)
    {
        RecommenderFormat.WriteArray<int>(writer, _starts);
        RecommenderFormat.WriteArray<int>(writer, _items);
        RecommenderFormat.WriteArray<float>(writer, _values);
    }

    public ReadOnlySpan<int> GetItems(int row) => _items.AsSpan(_starts[row].._starts[row + 1]);

    public ReadOnlySpan<float> GetValues(int row) => _values.AsSpan(_starts[row].._starts[row + 1]);

    /// <summary>The value of an item in a row, 0 when it is not there.</summary>
    public float Value(int row, int item)
    {
        var place = GetItems(row).IndexOf(item);
        return place < 0 ? 0 : GetValues(row)[place];
    }

    /// <summary>Scores every item by the sum of weight · value over the rows of a history.</summary>
    public void Score(History history, Span<float> scores)
    {
        history.Validate(_starts.Length - 1);
        scores.Clear();
        for (var at = 0; at < history.Length; at++)
        {
            AddTo(scores, history.Items[at], history.Weights[at]);
        }
    }

    /// <summary>Splits the score of each item among the items of the history.</summary>
    public void Contributions(History history, ReadOnlySpan<int> items, Span<float> contributions)
    {
        for (var row = 0; row < items.Length; row++)
        {
            for (var at = 0; at < history.Length; at++)
            {
                contributions[(row * history.Length) + at] = history.Weights[at] * Value(history.Items[at], items[row]);
            }
        }
    }

    /// <summary>Adds weight · value of every entry of a row.</summary>
    public void AddTo(Span<float> scores, int row, float weight)
    {
        var (items, values) = (_items, _values);
        for (var entry = _starts[row]; entry < _starts[row + 1]; entry++)
        {
            scores[items[entry]] += weight * values[entry];
        }
    }
}
