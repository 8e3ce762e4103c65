namespace Ecom.Algorithms.Recommendation;

/// <summary>The size statistics of a matrix that determine the cost of training on it.</summary>
public sealed record DataShape
{
    /// <summary>Rows.</summary>
    public required int Users { get; init; }

    /// <summary>Columns.</summary>
    public required int Items { get; init; }

    /// <summary>Stored entries.</summary>
    public required long Entries { get; init; }

    /// <summary>Σ d² over users with d items: the pairs of items that a walk over all histories sees.</summary>
    public required double PairsByUser { get; init; }

    /// <summary>Σ d² over items with d users.</summary>
    public required double PairsByItem { get; init; }

    /// <summary>The size-biased mean length of a history.</summary>
    internal double HistoryLength => PairsByUser / Math.Max(1, Entries);

    /// <summary>The size of the matrix and its transpose.</summary>
    internal double MatrixBytes => 16.0 * Entries;

    /// <summary>Counts a matrix. O(entries).</summary>
    public static DataShape Measure(Interactions matrix)
    {
        var degrees = new int[matrix.ItemCount];
        foreach (var item in matrix.Items)
        {
            degrees[item]++;
        }

        return new DataShape
        {
            Users = matrix.UserCount,
            Items = matrix.ItemCount,
            Entries = matrix.Count,
            PairsByUser = Enumerable.Range(0, matrix.UserCount).Sum(user => Square(matrix.GetItems(user).Length)),
            PairsByItem = degrees.Sum(degree => Square(degree)),
        };
    }

    private static double Square(double value) => value * value;
}
