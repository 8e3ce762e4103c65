using Ecom.Algorithms.Segmentation;

namespace Ecom.Profiling.Algorithms.Clusters;

/// <summary>Groups of customers who buy similar things in a similar way. It can be stored as JSON.</summary>
public sealed record ClusterModel
{
    /// <summary>The clusters, or none if the shop has no stable ones.</summary>
    public IReadOnlyList<Cluster> Clusters { get; init; } = [];

    /// <summary>The space of the centres. Null without clusters.</summary>
    public BuyerSpace? Space { get; init; }

    /// <summary>The mean adjusted Rand index with the clusters of random halves of the buyers.</summary>
    public double? Stability { get; init; }

    /// <summary>The number of orders from which the number of clusters was chosen.</summary>
    public int Orders { get; init; }

    /// <summary>The highest id that a cluster has ever had. Ids are never used again.</summary>
    public int LastId { get; init; }

    /// <summary>Returns the cluster with the nearest centre, or null if there are no clusters.</summary>
    public Cluster? Assign(Buyer buyer) =>
        Space?.Locate(buyer) is { } point ? Clusters.MinBy(one => Distance.Squared(one.Centre, point)) : null;
}

/// <summary>A cluster. Its id lasts from one training to the next, while its texts follow its members.</summary>
public sealed record Cluster(int Id, string Name, string Description, double[] Centre);
