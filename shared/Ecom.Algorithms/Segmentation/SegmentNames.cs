namespace Ecom.Algorithms.Segmentation;

/// <summary>Names clusters by the recency, frequency and monetary value of their centres.</summary>
/// <remarks>
/// Each name has a typical position in z-scores; names are given so that the total squared distance is least and none
/// is given twice (exact, by dynamic programming over subsets).
/// </remarks>
public static class SegmentNames
{
    /// <summary>Name of the segment of new customers.</summary>
    public const string New = "New";

    /// <summary>The name of the segment of lapsed repeat customers.</summary>
    internal const string AtRisk = "At risk";

    private static readonly (string Name, double[] Position)[] Typical =
    [
        ("Champions", [-1.3, 1.5, 1.5]),
        ("Loyal", [-0.5, 0.6, 0.6]),
        ("Big spenders", [-0.1, 0.0, 1.1]),
        ("Promising", [-0.6, -0.2, -0.3]),
        (New, [-1.2, -0.9, -0.8]),
        ("Need attention", [0.4, 0.1, 0.1]),
        (AtRisk, [0.7, 0.6, 0.6]),
        ("About to sleep", [0.4, -0.6, -0.5]),
        ("Hibernating", [0.9, -0.9, -0.9]),
        ("Lost", [1.3, -0.9, -1.4]),
    ];

    /// <summary>Every name that a segment can have.</summary>
    public static IReadOnlyList<string> All { get; } = [.. Typical.Select(typical => typical.Name)];

    /// <summary>The maximum number of clusters that can be named.</summary>
    public static int MaximumCount => Typical.Length;

    /// <summary>The names that apply to any active customer.</summary>
    internal static string[] ActiveFallbacks { get; } = ["Promising"];

    /// <summary>The names that apply to any lapsed customer.</summary>
    internal static string[] LapsedFallbacks { get; } = ["Hibernating", "About to sleep", "Need attention"];

    /// <summary>Returns whether a segment name accurately describes a customer.</summary>
    /// <param name="name">Any name but <see cref="New"/>.</param>
    /// <param name="row">The customer.</param>
    /// <param name="point">z-scores of the customer.</param>
    /// <param name="lapsedDays">The days without an order after which a customer is lapsed.</param>
    internal static bool AppliesTo(string name, RfmValues row, double[] point, int lapsedDays)
    {
        var lapsed = row.RecencyDays >= lapsedDays;
        return name switch
        {
            "Champions" => !lapsed && point[1] >= 0 && point[2] >= 0,
            "Loyal" => !lapsed && row.Frequency > 1,
            "Big spenders" => !lapsed && point[2] >= 0,
            AtRisk => lapsed && row.Frequency > 1,
            "Lost" => row.RecencyDays >= 2 * lapsedDays,
            _ => lapsed != ActiveFallbacks.Contains(name),
        };
    }

    /// <summary>z-scores of recency, frequency and money that are typical of a name.</summary>
    public static double[] GetPosition(string name) => Typical.First(typical => typical.Name == name).Position;

    /// <summary>A name for each centre, all different.</summary>
    /// <param name="centroids">z-scores of recency, frequency, monetary; at most <see cref="MaximumCount"/>.</param>
    public static string[] Assign(IReadOnlyList<double[]> centroids)
    {
        ArgumentNullException.ThrowIfNull(centroids);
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
