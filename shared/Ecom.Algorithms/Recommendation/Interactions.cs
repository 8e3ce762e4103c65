namespace Ecom.Algorithms.Recommendation;

/// <summary>A sparse users × items matrix of non-negative interaction weights.</summary>
/// <remarks>
/// Compressed sparse rows: the items of user u lie in <c>Items[Starts[u]..Starts[u + 1]]</c>, ascending and distinct,
/// with their weights in <see cref="Weights"/>. 8 bytes per entry.
/// </remarks>
public sealed class Interactions
{
    private Interactions(int itemCount, int[] starts, int[] items, float[] weights)
    {
        ItemCount = itemCount;
        Starts = starts;
        Items = items;
        Weights = weights;
    }

    /// <summary>Number of rows.</summary>
    public int UserCount => Starts.Length - 1;

    /// <summary>Number of columns.</summary>
    public int ItemCount { get; }

    /// <summary>Number of stored entries.</summary>
    public int Count => Items.Length;

    /// <summary>Where each row begins; one more entry than rows.</summary>
    public int[] Starts { get; }

    /// <summary>Column of each entry.</summary>
    public int[] Items { get; }

    /// <summary>Weight of each entry, greater than 0.</summary>
    public float[] Weights { get; }

    /// <summary>Builds the matrix from entries in any order; entries of the same user and item are added up.</summary>
    /// <param name="userCount">U, at least 0.</param>
    /// <param name="itemCount">I, at least 0.</param>
    /// <param name="users">Row of each entry, in [0, U).</param>
    /// <param name="items">Column of each entry, in [0, I).</param>
    /// <param name="weights">Weight of each entry, finite and not negative; empty means 1 for each. Sums of 0 are
    /// dropped.</param>
    /// <exception cref="ArgumentException">Lengths differ, or an index or a weight is out of range.</exception>
    public static Interactions Create(
        int userCount,
        int itemCount,
        ReadOnlySpan<int> users,
        ReadOnlySpan<int> items,
        ReadOnlySpan<float> weights = default)
    {
        for (var entry = 0; entry < weights.Length; entry++)
        {
            if (!(float.IsFinite(weights[entry]) && weights[entry] >= 0))
            {
                throw new ArgumentException($"The weight of entry {entry} is negative or not finite.", nameof(weights));
            }
        }

        var (starts, columns, values) = SparseRows.Group(userCount, itemCount, users, items, weights);
        return Compact(itemCount, starts, columns, values);
    }

    /// <summary>The items of one user, ascending.</summary>
    public ReadOnlySpan<int> GetItems(int user) => Items.AsSpan(Starts[user], Starts[user + 1] - Starts[user]);

    /// <summary>The weights of one user, in the order of <see cref="GetItems"/>.</summary>
    public ReadOnlySpan<float> GetWeights(int user) => Weights.AsSpan(Starts[user], Starts[user + 1] - Starts[user]);

    /// <summary>Returns the items × users transpose. O(entries).</summary>
    public Interactions Transpose()
    {
        var starts = SparseRows.FindStarts(ItemCount, Items);
        var next = starts.AsSpan(0, ItemCount).ToArray();
        var users = new int[Count];
        var weights = new float[Count];
        for (var user = 0; user < UserCount; user++)
        {
            for (var entry = Starts[user]; entry < Starts[user + 1]; entry++)
            {
                var at = next[Items[entry]]++;
                users[at] = user;
                weights[at] = Weights[entry];
            }
        }

        return new Interactions(UserCount, starts, users, weights);
    }

    /// <summary>Sum of the weights of each row.</summary>
    public double[] RowSums()
    {
        var sums = new double[UserCount];
        for (var user = 0; user < sums.Length; user++)
        {
            foreach (var weight in GetWeights(user))
            {
                sums[user] += weight;
            }
        }

        return sums;
    }

    /// <summary>The Euclidean length of each row.</summary>
    internal float[] RowNorms()
    {
        var norms = new float[UserCount];
        for (var row = 0; row < norms.Length; row++)
        {
            var sum = 0.0;
            foreach (var weight in GetWeights(row))
            {
                sum += (double)weight * weight;
            }

            norms[row] = (float)Math.Sqrt(sum);
        }

        return norms;
    }

    /// <summary>Adds a multiple of one row to a dense vector.</summary>
    internal void AddRow(int row, float factor, Span<float> sums)
    {
        var columns = GetItems(row);
        var weights = GetWeights(row);
        for (var at = 0; at < columns.Length; at++)
        {
            sums[columns[at]] += factor * weights[at];
        }
    }

    /// <summary>Returns a matrix with the same entries and new weights.</summary>
    /// <param name="weight">
    /// Maps a row, column and weight to the new weight, which must be finite and not negative.
    /// </param>
    public Interactions Reweigh(Func<int, int, float, float> weight)
    {
        var weights = new float[Count];
        for (var user = 0; user < UserCount; user++)
        {
            for (var entry = Starts[user]; entry < Starts[user + 1]; entry++)
            {
                weights[entry] = weight(user, Items[entry], Weights[entry]);
            }
        }

        return new Interactions(ItemCount, Starts, Items, weights);
    }

    // Sorts each row, adds up equal columns and drops zeros, in place.
    private static Interactions Compact(int itemCount, int[] starts, int[] columns, float[] values)
    {
        var kept = 0;
        for (var user = 0; user + 1 < starts.Length; user++)
        {
            // The end of this row is still the original one: only starts up to `user` have been rewritten.
            var (from, to) = (starts[user], starts[user + 1]);
            Array.Sort(columns, values, from, to - from);
            starts[user] = kept;
            for (var entry = from; entry < to;)
            {
                var column = columns[entry];
                var sum = 0f;
                for (; entry < to && columns[entry] == column; entry++)
                {
                    sum += values[entry];
                }

                if (sum > 0)
                {
                    columns[kept] = column;
                    values[kept++] = sum;
                }
            }
        }

        starts[^1] = kept;
        return new Interactions(itemCount, starts, columns[..kept], values[..kept]);
    }
}
