using Ecom.Fraud.Api;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Fraud.Rings;

/// <summary>The endpoints for reading rings, which are groups of linked customers.</summary>
internal static class RingEndpoints
{
    private const int MinSize = 2;
    private const int MaxSize = 1_000;

    public static void MapRings(this IEndpointRouteBuilder app)
    {
        var rings = app.MapGroup("/v1/rings").RequireScope(Scopes.Fraud);
        rings.MapGet("", GetRings)
            .WithSummary("Lists rings in the order in which they last grew.")
            .WithDescription("Only rings with at least minCustomers customers are included. The default is 2.");
        rings.MapGet("/{ringId:guid}", GetRing)
            .ProducesErrors(404)
            .WithSummary("Returns a ring with its customers, links, growth and alerts.")
            .WithDescription("If the ring was merged into another ring, that ring is returned.");
    }

    private static async Task<Results<Ok<Page<Ring>>, ValidationProblem>> GetRings(
        RingReader rings,
        [AsParameters] PositionPaging paging,
        CancellationToken cancellation,
        int minCustomers = MinSize,
        int limit = 100)
    {
        var problems = Paging.Validate(limit);
        if (minCustomers is < MinSize or > MaxSize)
        {
            problems[nameof(minCustomers)] = [$"Must be between {MinSize} and {MaxSize}."];
        }

        if (problems.Count > 0)
        {
            return ApiErrors.Invalid(problems);
        }

        var found = await rings.ListAsync(minCustomers, paging.Position, limit, cancellation);
        return TypedResults.Ok(paging.Page(found, limit, one => one.Position));
    }

    private static async Task<Results<Ok<RingDetail>, ProblemHttpResult>> GetRing(
        Guid ringId, RingReader rings, CancellationToken cancellation) =>
        await rings.FindAsync(ringId, cancellation) is { } ring
            ? TypedResults.Ok(ring)
            : ChangeResponses.NotFound("ring");
}
