using Ecom.Hosting.Keys;
using Ecom.Profiling.Algorithms.Clusters;

namespace Ecom.Profiling.Clusters;

/// <summary>The endpoint for clusters, which group customers by what and how they buy.</summary>
internal static class ClusterEndpoints
{
    public static void MapClusters(this IEndpointRouteBuilder app) => app.MapGet("/v1/clusters", GetClusters)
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
