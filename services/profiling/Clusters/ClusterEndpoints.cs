using Ecom.Algorithms.Clusters;
using Ecom.Hosting.Keys;

namespace Ecom.Profiling.Clusters;

/// <summary>The endpoint for clusters, which group customers by what and how they buy.</summary>
internal static class ClusterEndpoints
{
    public static void MapClusters(this IEndpointRouteBuilder app) => app.MapGet("/v1/clusters", GetClusters)
        .WithName(nameof(GetClusters))
        .WithSummary("Lists the groups of customers who buy similar products in a similar way.")
        .WithDescription("GET /v1/customers?cluster=3, for example, lists the members of cluster 3.")
        .RequireScope(Scopes.Read, Scopes.View);

    private static async Task<ClustersResponse> GetClusters(ClusterStore store, CancellationToken cancellation)
    {
        var training = await store.FindTrainingAsync(cancellation);
        var clusters = await store.ListAsync(cancellation);
        var note = training is null
            ? $"Ecom looks for clusters shortly after {ClusterTrainer.MinBuyers} customers have ordered."
            : "Your customers form no stable clusters, so any groups would be chance. "
                + "Ecom looks again every week, and as orders arrive.";
        return new(clusters, training?.At, training?.Model.Stability, clusters.Count == 0 ? note : null);
    }
}

/// <summary>The shop's clusters.</summary>
/// <param name="Clusters">The clusters, largest first.</param>
/// <param name="TrainedAt">The time of the last training, or null before the first.</param>
/// <param name="Stability">
/// How well random halves of the buyers give the same clusters: 1 for exactly, 0 for chance. Null without clusters.
/// </param>
/// <param name="Note">Why there are no clusters, or null if there are some.</param>
internal sealed record ClustersResponse(
    IReadOnlyList<ClusterResponse> Clusters, DateTimeOffset? TrainedAt, double? Stability, string? Note);

/// <summary>A cluster with its size and typical values.</summary>
internal sealed record ClusterResponse
{
    /// <summary>The number of the cluster. It lasts between trainings, and is never given to another.</summary>
    public required int ClusterId { get; init; }

    /// <summary>A short label, such as "Care, low prices". It can change with a training.</summary>
    public required string Name { get; init; }

    /// <summary>How the members differ from all buyers.</summary>
    public required string Description { get; init; }

    /// <summary>The condition for an audience of the members, such as cluster == 3.</summary>
    public string Condition => $"cluster == {ClusterId}";

    /// <summary>The number of members.</summary>
    public required long Customers { get; init; }

    /// <summary>The typical days since the last order.</summary>
    public required double TypicalRecencyDays { get; init; }

    /// <summary>The typical number of orders.</summary>
    public required double TypicalOrders { get; init; }

    /// <summary>The typical spend, in minor units of the base currency.</summary>
    public required double TypicalSpent { get; init; }
}
