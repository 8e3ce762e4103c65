namespace Ecom.Algorithms.Fraud;

/// <summary>Payments with their feature vectors and labels, in chronological order.</summary>
public sealed record FraudTable
{
    /// <summary>The timestamp used for a label that has not arrived.</summary>
    public const long Never = long.MaxValue;

    /// <summary>Names of the features in the order of a vector.</summary>
    public required IReadOnlyList<string> Names { get; init; }

    /// <summary>The features in row-major order; NaN means missing.</summary>
    public required ReadOnlyMemory<float> Values { get; init; }

    /// <summary>The time of each payment attempt, in Unix milliseconds, ascending.</summary>
    public required long[] AtMs { get; init; }

    /// <summary>When each payment was labelled as fraud, in Unix milliseconds; otherwise <see cref="Never"/>.</summary>
    public required long[] FraudKnownMs { get; init; }

    /// <summary>The number of payments.</summary>
    public int Count => AtMs.Length;

    /// <summary>The number of features.</summary>
    public int Width => Names.Count;

    /// <summary>Returns the feature vectors of a range of payments.</summary>
    public ReadOnlyMemory<float> Rows(Range rows)
    {
        var (begin, count) = rows.GetOffsetAndLength(Count);
        return Values.Slice(begin * Width, count * Width);
    }

    /// <summary>The first payment at an instant or later; the number of payments if there is none.</summary>
    public int FirstAt(long atMs)
    {
        var at = Array.BinarySearch(AtMs, atMs);
        at = at < 0 ? ~at : at;
        while (at > 0 && AtMs[at - 1] >= atMs)
        {
            at--;
        }

        return at;
    }

    /// <summary>Returns whether each payment in a range was known to be fraud at a given time.</summary>
    public bool[] LabelsAt(Range rows, long knownMs)
    {
        var (begin, count) = rows.GetOffsetAndLength(Count);
        return Array.ConvertAll(FraudKnownMs[begin..(begin + count)], known => known <= knownMs);
    }
}
