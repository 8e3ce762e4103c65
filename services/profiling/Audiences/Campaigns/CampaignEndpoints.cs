using System.Security.Claims;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Profiling.Audiences.Campaigns;

/// <summary>The endpoints for planning campaigns and reading their results.</summary>
internal static class CampaignEndpoints
{
    // Up to this size, a request measures the campaign instead of returning the last stored totals.
    private const int MaxLiveCustomers = 20_000;

    public static void MapCampaigns(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/campaigns").WithTags("Campaigns");
        group.MapPost("/preview", PreviewCampaign)
            .ProducesErrors(409)
            .WithSummary("Checks whether an audience is large enough to show a campaign's effect.")
            .RequireScope(Scopes.Read, Scopes.Marketing);
        group.MapPost("", CreateCampaign)
            .ProducesErrors(409)
            .WithSummary("Creates a campaign and draws its control group.")
            .WithDescription("The control group is left out of the audience's list until the window ends.")
            .RequireScope(Scopes.Ops, Scopes.Marketing).Audited();
        group.MapGet("", GetCampaigns)
            .WithParameter("audienceId", "Lists only the campaigns of this audience.")
            .WithSummary("Lists campaigns with their last results, newest first.")
            .RequireScope(Scopes.Read, Scopes.View);
        group.MapGet("/{id:guid}", GetCampaign)
            .ProducesErrors(404)
            .WithSummary("Returns a campaign with its result.")
            .RequireScope(Scopes.Read, Scopes.View);
        group.MapPut("/{id:guid}", EditCampaign)
            .ProducesErrors(404, 409)
            .WithSummary("Changes the name, send date and window of a scheduled campaign.")
            .WithDescription("The audience and control share must stay the same. Without sendAt, it starts now.")
            .RequireScope(Scopes.Ops, Scopes.Marketing).Audited();
        group.MapPost("/{id:guid}/cancel", CancelCampaign)
            .ProducesErrors(404, 409)
            .WithSummary("Cancels a campaign, which empties its list and releases its control group.")
            .WithDescription("A running campaign keeps what was measured until then, without a verdict.")
            .RequireScope(Scopes.Ops, Scopes.Marketing).Audited();
    }

    private static async Task<Results<Ok<SizeCheck>, ValidationProblem, ProblemHttpResult>> PreviewCampaign(
        CampaignRequest request, [AsParameters] Planner planner, CancellationToken cancellation) =>
        await planner.PlanAsync(request, needsName: false, cancellation) switch
        {
            ({ } campaign, _) => TypedResults.Ok(campaign.SizeCheck),
            (_, { } problem) => problem,
            _ => NotFilled(),
        };

    private static async Task<Results<Created<Campaign>, ValidationProblem, ProblemHttpResult>> CreateCampaign(
        CampaignRequest request, [AsParameters] Planner planner, CampaignStore store, CancellationToken cancellation)
    {
        var (campaign, problem) = await planner.PlanAsync(request, needsName: true, cancellation);
        if (campaign is null)
        {
            return problem is null ? NotFilled() : problem;
        }

        if (!await store.TryAddAsync(campaign, cancellation))
        {
            return ApiErrors.Conflict(
                $"The audience was deleted, or {CampaignStore.MaxOpen:N0} campaigns are already scheduled or running.");
        }

        var id = campaign.CampaignId;
        await planner.Lists.WaitUntilReadyAsync(id, cancellation);
        return TypedResults.Created($"/v1/campaigns/{id}", await store.FindAsync(id, cancellation));
    }

    private static async Task<Results<Ok<Campaign>, ValidationProblem, ProblemHttpResult>> EditCampaign(
        Guid id,
        CampaignRequest request,
        [AsParameters] Planner planner,
        CampaignStore store,
        CancellationToken cancellation)
    {
        const string HasStarted = "Only a scheduled campaign can be changed.";

        var before = await store.FindAsync(id, cancellation);
        if (before is not { Status: Campaign.Scheduled })
        {
            return before is null ? NotFound() : ApiErrors.Conflict(HasStarted);
        }

        var (after, problem) = await planner.PlanAsync(request, needsName: true, cancellation);
        if (after is null)
        {
            return problem is null ? NotFilled() : problem;
        }

        if ((after.AudienceId, after.ControlShare) != (before.AudienceId, before.ControlShare))
        {
            return ApiErrors.Conflict("The audience and the control group cannot change. Create a new campaign.");
        }

        return await store.TryUpdateAsync(before, after with { CampaignId = id }, cancellation)
            ? TypedResults.Ok(await store.FindAsync(id, cancellation))
            : ApiErrors.Conflict(HasStarted);
    }

    private static async Task<Results<Ok<Api.Profiling.Page<Campaign>>, ValidationProblem>> GetCampaigns(
        CampaignStore store,
        [AsParameters] Paging paging,
        Guid? audienceId,
        CancellationToken cancellation,
        int limit = 100)
    {
        if (Paging.Validate(limit, AudienceEndpoints.MaxLimit) is { Count: > 0 } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        var before = Guid.AllBitsSet;
        if (!string.IsNullOrEmpty(paging.Cursor) && !Guid.TryParse(paging.Cursor, out before))
        {
            return ApiErrors.Invalid("cursor", "Must be a value of next.");
        }

        var found = await store.ListAsync(audienceId, before, limit, cancellation);
        var next = paging.LinkNext(found, limit, one => one.CampaignId);
        return TypedResults.Ok(new Api.Profiling.Page<Campaign>(found, next));
    }

    private static async Task<Results<Ok<Campaign>, ProblemHttpResult>> GetCampaign(
        Guid id, CampaignStore store, CampaignResultStore results, CancellationToken cancellation)
    {
        var found = await store.FindAsync(id, cancellation);
        var counted = found?.Result?.Members.Customers + found?.Result?.Control.Customers;
        if (found is { FilledAt: not null, IsFinal: false }
            && (counted ?? found.SizeCheck.Customers) <= MaxLiveCustomers)
        {
            await results.MeasureAsync(id, cancellation);
            found = await store.FindAsync(id, cancellation);
        }

        return found is null ? NotFound() : TypedResults.Ok(found);
    }

    private static async Task<Results<Ok<Campaign>, ProblemHttpResult>> CancelCampaign(
        Guid id, CampaignStore store, CampaignResultStore results, CancellationToken cancellation) =>
        await store.FindAsync(id, cancellation) is { CancelledAt: null } campaign
        && !await store.TryCancelAsync(campaign, cancellation)
            ? ApiErrors.Conflict("The campaign has ended, and its result is kept.")
            : await GetCampaign(id, store, results, cancellation);

    private static ProblemHttpResult NotFound() => ApiErrors.NotListed("campaign", "/v1/campaigns");

    private static ProblemHttpResult NotFilled() =>
        ApiErrors.Conflict("The audience is still being filled. Try again in a moment.");

    /// <summary>Turns a request into a campaign that has yet to be saved.</summary>
    internal sealed record Planner(
        ListReader Lists, SizeCheckReader Sizes, Shop Shop, TimeProvider Clock, ClaimsPrincipal User)
    {
        /// <summary>Returns the campaign or the request's errors, and neither while the audience is filled.</summary>
        public async Task<(Campaign? Campaign, ValidationProblem? Problem)> PlanAsync(
            CampaignRequest request, bool needsName, CancellationToken cancellation)
        {
            var audience = await Lists.WaitUntilReadyAsync(request.AudienceId ?? Guid.Empty, cancellation);
            var now = Clock.GetUtcNow();
            var problems = request.Validate(needsName, now, Shop.TimeZone, out var sendAt);
            if (audience is not { Kind: "audience" })
            {
                problems.TryAdd("audienceId", ["This audience does not exist or was deleted."]);
            }

            if (problems.Count > 0 || !audience!.IsReady)
            {
                return (null, problems.Count > 0 ? ApiErrors.Invalid(problems) : null);
            }

            var campaign = new Campaign
            {
                CampaignId = Guid.CreateVersion7(now),
                Name = CleanText.Clean(request.Name) ?? "",
                AudienceId = audience.ListId,
                AudienceName = audience.Name,
                Status = sendAt > now ? Campaign.Scheduled : "running",
                SendAt = sendAt,
                EndsAt = sendAt.AddDays(request.WindowDays),
                ControlShare = request.ControlShare,
                SizeCheck = await Sizes.ReadAsync(request, cancellation),
                CreatedBy = ApiErrors.GetCallerName(User),
                CreatedAt = now,
            };
            return (campaign, null);
        }
    }
}
