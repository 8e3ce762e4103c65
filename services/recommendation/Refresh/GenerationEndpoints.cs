using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Recommendation.Lists;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Recommendation.Refresh;

/// <summary>Endpoints to monitor list generations, including the served one and the progress of a build.</summary>
internal static class GenerationEndpoints
{
    private const int MaxLimit = 100;

    public static void MapGenerations(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/generations", GetGenerations)
            .WithSummary("Lists the generations of recommendation lists with their state and progress, newest first.")
            .RequireScope(Scopes.Ops, Scopes.System, Scopes.Monitor);
        app.MapPost("/v1/generations", PostGeneration)
            .Audited()
            .ProducesErrors(409)
            .WithSummary("Rebuilds the current model's lists.")
            .RequireScope(Scopes.Ops, Scopes.System);
    }

    private static async Task<Results<Ok<IReadOnlyList<Generation>>, ValidationProblem>> GetGenerations(
        GenerationStore generations, CancellationToken cancellation, int limit = 20) =>
        Paging.Validate(limit, MaxLimit) is { Count: > 0 } errors
            ? ApiErrors.Invalid(errors)
            : TypedResults.Ok(await generations.ReadAllAsync(limit, cancellation));

    private static async Task<Results<Accepted<IReadOnlyList<Generation>>, ProblemHttpResult>> PostGeneration(
        GenerationStore generations, CancellationToken cancellation) =>
        await generations.RequestRefreshAsync(cancellation)
            ? TypedResults.Accepted("/v1/generations", await generations.ReadAllAsync(20, cancellation))
            : ApiErrors.Conflict(
                "Nothing to refresh",
                "There is no model yet, or lists are already being built. See GET /v1/generations.");
}
