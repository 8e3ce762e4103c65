namespace Ecom.Algorithms.Segmentation;

/// <summary>The names of the segments, which also label the clusters that resemble them.</summary>
/// <remarks>
/// Each name has a typical position in z-scores; names are given so that the total squared distance is least and none
/// is given twice (exact, by dynamic programming over subsets).
/// </remarks>
public static class SegmentNames
{
    /// <summary>Name of the segment of new customers.</summary>
    public const string New = "New";

    internal const string Champions = "Champions";
    internal const string Loyal = "Loyal";
    internal const string BigSpenders = "Big spenders";
    internal const string Promising = "Promising";
    internal const string NeedAttention = "Need attention";
    internal const string AtRisk = "At risk";
    internal const string AboutToSleep = "About to sleep";
    internal const string Hibernating = "Hibernating";
    internal const string Lost = "Lost";

    private static readonly (string Name, double[] Position, string Description)[] Typical =
    [
        (New, [-1.2, -0.9, -0.8], "Placed their first order recently."),
        (Champions, [-1.3, 1.5, 1.5], "Order often, spend a lot and will probably order again."),
        (Loyal, [-0.5, 0.6, 0.6], "Are active and order more often than is typical."),
        (BigSpenders, [-0.1, 0.0, 1.1], "Are active and have spent a lot on few orders."),
        (Promising, [-0.6, -0.2, -0.3], "Are active, with few orders so far."),
        (NeedAttention, [0.4, 0.1, 0.1], "Are still around, but are overdue, may not return or kept nothing."),
        (AtRisk, [0.7, 0.6, 0.6], "Ordered more than once, but stay away and will probably not order soon."),
        (AboutToSleep, [0.4, -0.6, -0.5], "Ordered once or kept nothing, and have stayed away for weeks."),
        (Hibernating, [0.9, -0.9, -0.9], "Ordered once or kept nothing, and have not ordered for months."),
        (Lost, [1.3, -0.9, -1.4], "Have stayed away for half a year or more and are very unlikely to order."),
    ];

    /// <summary>Every name that a segment can have.</summary>
    public static IReadOnlyList<string> All { get; } = [.. Typical.Select(typical => typical.Name)];

    /// <summary>The maximum number of clusters that can be named.</summary>
    public static int MaximumCount => Typical.Length;

    /// <summary>Describes the customers of a segment, or returns null for an unknown name.</summary>
    public static string? Describe(string? name) => Array.Find(Typical, typical => typical.Name == name).Description;

    /// <summary>z-scores of recency, frequency and money that are typical of a name.</summary>
    public static double[] GetPosition(string name) => Typical.First(typical => typical.Name == name).Position;

    /// <summary>A name for each centre, all different.</summary>
    /// <param name="centroids">z-scores of recency, frequency, monetary; at most <see cref="MaximumCount"/>.</param>
    public static string[] Assign(IReadOnlyList<double[]> centroids)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(centroids.Count, MaximumCount, nameof(centroids));

        // cost[set]: least total distance when the first |set| centres have the names of the set.
        var cost = new double[1 << Typical.Length];
        var last = new int[cost.Length];
        Array.Fill(cost, double.PositiveInfinity, 1, cost.Length - 1);
        for (var set = 0; set < cost.Length; set++)
        {
            var centre = int.PopCount(set);
            if (centre >= centroids.Count)
            {
                continue;
            }

            for (var name = 0; name < Typical.Length; name++)
            {
                var with = set | (1 << name);
                var total = cost[set] + Distance.Squared(centroids[centre], Typical[name].Position);
                if (with != set && total < cost[with])
                {
                    (cost[with], last[with]) = (total, name);
                }
            }
        }

        var best = Enumerable.Range(0, cost.Length)
            .Where(set => int.PopCount(set) == centroids.Count)
            .MinBy(set => cost[set]);
        var names = new string[centroids.Count];
        for (var centre = names.Length - 1; centre >= 0; centre--)
        {
            names[centre] = Typical[last[best]].Name;
            best &= ~(1 << last[best]);
        }

        return names;
    }
}
