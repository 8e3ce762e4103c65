namespace Ecom.Algorithms.Recommendation;

/// <summary>Builds compressed sparse rows, in which row r lies at <c>starts[r]..starts[r + 1]</c>.</summary>
internal static class SparseRows
{
    /// <summary>Returns where each row begins, given the row of each entry.</summary>
    public static int[] FindStarts(int rowCount, ReadOnlySpan<int> rows)
    {
        var starts = new int[rowCount + 1];
        foreach (var row in rows)
        {
            starts[row + 1]++;
        }

        for (var row = 0; row < rowCount; row++)
        {
            starts[row + 1] += starts[row];
        }

        return starts;
    }

    /// <summary>Returns the row of each entry, which reverses <see cref="FindStarts"/>.</summary>
    public static int[] FindRows(int[] starts)
    {
        var rows = new int[starts[^1]];
        for (var row = 0; row + 1 < starts.Length; row++)
        {
            rows.AsSpan(starts[row]..starts[row + 1]).Fill(row);
        }

        return rows;
    }

    /// <summary>Groups entries by user and keeps their order. Without values, each entry has the value 1.</summary>
    /// <exception cref="ArgumentException">Lengths differ, or an index is out of range.</exception>
    public static (int[] Starts, int[] Items, float[] Values) Group(
        int userCount, int itemCount, ReadOnlySpan<int> users, ReadOnlySpan<int> items, ReadOnlySpan<float> values)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(userCount);
        ArgumentOutOfRangeException.ThrowIfNegative(itemCount);
        if (users.Length != items.Length || (!values.IsEmpty && values.Length != items.Length))
        {
            throw new ArgumentException("Users, items and values must have the same length.", nameof(items));
        }

        for (var entry = 0; entry < items.Length; entry++)
        {
            if ((uint)users[entry] >= (uint)userCount || (uint)items[entry] >= (uint)itemCount)
            {
                throw new ArgumentException($"Entry {entry} lies outside the matrix.", nameof(items));
            }
        }

        var starts = FindStarts(userCount, users);
        var next = starts[..userCount];
        var (columns, grouped) = (new int[items.Length], new float[items.Length]);
        for (var entry = 0; entry < items.Length; entry++)
        {
            var at = next[users[entry]]++;
            columns[at] = items[entry];
            grouped[at] = values.IsEmpty ? 1 : values[entry];
        }

        return (starts, columns, grouped);
    }
}
