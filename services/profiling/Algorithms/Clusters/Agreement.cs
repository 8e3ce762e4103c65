namespace Ecom.Profiling.Algorithms.Clusters;

/// <summary>How well two groupings of the same items agree: 1 if they are equal, and 0 by chance.</summary>
public static class Agreement
{
    /// <summary>Returns the adjusted Rand index, which ignores how the groups are numbered.</summary>
    public static double AdjustedRand(int[] first, int[] second)
    {
        var (inFirst, inSecond, inBoth) = (CountPairs(first), CountPairs(second), CountPairs(first.Zip(second)));
        var byChance = inFirst * inSecond / Pairs(first.Length);
        return Adjust(inBoth, byChance, max: (inFirst + inSecond) / 2);
    }

    /// <summary>Returns Cohen's kappa, for groupings whose numbers mean the same.</summary>
    internal static double Kappa(int[] first, int[] second)
    {
        var equal = first.Zip(second).Count(pair => pair.First == pair.Second);
        var byChance = first.CountBy(label => label)
            .Sum(group => (double)group.Value * second.Count(label => label == group.Key) / first.Length);
        return Adjust(equal, byChance, max: first.Length);
    }

    private static double Adjust(double observed, double byChance, double max) =>
        max > byChance ? (observed - byChance) / (max - byChance) : 0;

    private static double CountPairs<T>(IEnumerable<T> labels)
        where T : notnull => labels.CountBy(label => label).Sum(group => Pairs(group.Value));

    private static double Pairs(int items) => items * (items - 1.0) / 2;
}
