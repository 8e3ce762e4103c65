using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;
using static Ecom.Profiling.Audiences.AudienceEndpoints;

namespace Ecom.Profiling.Audiences;

/// <summary>The endpoints for listing and counting the members of audiences and campaigns.</summary>
internal static class MemberEndpoints
{
    public static void MapAudienceMembers(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/audiences").WithTags("Audiences");
        group.MapGet("/{id:guid}/members", GetAudienceMembers)
            .ProducesErrors(404)
            .WithSummary("Lists the members of an audience, ordered by id.")
            .RequireScope(Scopes.Read, Scopes.Customers);
        group.MapGet("/{id:guid}/sizes", GetAudienceSizes)
            .ProducesErrors(404)
            .WithSummary("Lists the daily sizes of an audience over the last year, oldest first.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/campaigns/{id:guid}/members", GetAudienceMembers).WithName("GetCampaignMembers")
            .ProducesErrors(404)
            .WithSummary("Lists the members of a campaign who may be contacted, ordered by id.")
            .WithTags("Campaigns").RequireScope(Scopes.Read, Scopes.Customers);
    }

    internal static ProblemHttpResult ListNotFound() => ApiErrors.NotFound(
        "No such audience",
        "GET /v1/audiences lists the active ones. A campaign has no members once it is cancelled or final.");

    private static async Task<Results<Ok<IReadOnlyList<DailySize>>, ProblemHttpResult>> GetAudienceSizes(
        Guid id, AudienceStore store, AudienceSizeStore sizes, CancellationToken cancellation) =>
        await store.FindAsync(id, cancellation) is { RetiredAt: null } audience
            ? TypedResults.Ok(await sizes.ReadAsync(audience, cancellation))
            : NotFound();

    private static async Task<Results<Ok<Api.Profiling.Page<AudienceMember>>, ValidationProblem, ProblemHttpResult>>
        GetAudienceMembers(
            Guid id,
            ListReader lists,
            [AsParameters] Paging paging,
            CancellationToken cancellation,
            int limit = 100)
    {
        if (Paging.Validate(limit, MaxLimit) is { Count: > 0 } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        if (await lists.FindAsync(id, cancellation) is not { } list)
        {
            return ListNotFound();
        }

        var members = await lists.ReadMembersAsync(id, paging.Cursor ?? "", limit, cancellation);
        return TypedResults.Ok(new Api.Profiling.Page<AudienceMember>(
            await lists.DescribeAsync(list, members, withPredictions: false, cancellation),
            paging.LinkNext(members, limit, member => member.CustomerId)));
    }
}
