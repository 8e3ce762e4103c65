using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Profiling.Profiles;

/// <summary>The endpoints for rebuilding every profile in Redis from the tables.</summary>
internal static class RefreshEndpoints
{
    public static void MapRefresh(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/profile-refresh", GetRefresh)
            .WithName(nameof(GetRefresh))
            .WithSummary("How many profiles wait for an update.")
            .RequireScope(Scopes.Ops);
        app.MapPost("/v1/profile-refresh", BeginRefresh)
            .WithName(nameof(BeginRefresh))
            .WithSummary("Rebuilds every profile from the tables, as after a loss of Redis.")
            .RequireScope(Scopes.Ops);
    }

    private static async Task<Ok<ProfileBacklog>> GetRefresh(
        ChangedCustomerStore customers, CancellationToken cancellation) =>
        TypedResults.Ok(await customers.ReadBacklogAsync(cancellation));

    private static async Task<Accepted<ProfileBacklog>> BeginRefresh(
        ChangedCustomerStore customers, CancellationToken cancellation)
    {
        await customers.MarkAllAsync(cancellation);
        return TypedResults.Accepted("/v1/profile-refresh", await customers.ReadBacklogAsync(cancellation));
    }
}
