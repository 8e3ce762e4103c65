namespace Ecom.Algorithms.Classification;

/// <summary>Sorts rows by score and evaluates ranges of that order.</summary>
internal static class ScoreOrder
{
    /// <summary>Positions of the rows, the highest score first; equal scores stay in the order given.</summary>
    public static int[] Descending(ReadOnlySpan<double> scores, ReadOnlySpan<bool> labels)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(scores.Length, labels.Length);
        var keys = new (double Score, int At)[scores.Length];
        for (var at = 0; at < keys.Length; at++)
        {
            keys[at] = (-scores[at], at);
        }

        Array.Sort(keys);
        return Array.ConvertAll(keys, key => key.At);
    }

    /// <summary>Returns the exclusive end of the run of equal scores that starts at a position.</summary>
    public static int EndOfEqual(ReadOnlySpan<double> scores, int[] order, int begin)
    {
        var end = begin + 1;
        while (end < order.Length && scores[order[end]] == scores[order[begin]])
        {
            end++;
        }

        return end;
    }

    /// <summary>Counts the positive rows in a range of the order.</summary>
    public static int Positives(ReadOnlySpan<bool> labels, int[] order, int begin, int end)
    {
        var count = 0;
        for (var at = begin; at < end; at++)
        {
            count += labels[order[at]] ? 1 : 0;
        }

        return count;
    }
}
