using System.ComponentModel.DataAnnotations;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Recommendation.Rollouts;

/// <summary>Endpoints to configure, watch and end the gradual rollouts of model versions.</summary>
internal static class RolloutEndpoints
{
    public static void MapRollouts(this IEndpointRouteBuilder app)
    {
        var reads = app.MapGroup("/v1/rollouts").RequireScope(Scopes.Ops, Scopes.View, Scopes.Models);
        var writes = app.MapGroup("/v1/rollouts").RequireScope(Scopes.Ops, Scopes.Models);
        reads.MapGet("", ListRollouts)
            .WithSummary("Lists the rollouts of model versions with both groups' click rates, newest first.");
        reads.MapGet("/settings", (RolloutSettingsStore store, CancellationToken cancellation) =>
            store.ReadAsync(cancellation))
            .WithName("GetRolloutSettings")
            .WithSummary("Returns the rollout settings.");
        writes.MapPut("/settings", PutRolloutSettings)
            .Audited()
            .WithSummary("Replaces the rollout settings.")
            .WithDescription("They apply to later promotions. A running or waiting rollout keeps its settings.");
        reads.MapGet("/traffic", async (RolloutSettingsStore store, CancellationToken cancellation) =>
            await store.EstimateTrafficAsync(await store.ReadAsync(cancellation), cancellation))
            .WithName("GetRolloutTraffic")
            .WithSummary("Returns whether the shop has enough traffic for a rollout.");
        writes.MapEnd("complete", RolloutStates.Completed)
            .WithName("CompleteRollout")
            .WithSummary("Ends a rollout and gives all visitors the new version.");
        writes.MapEnd("abort", RolloutStates.RolledBack)
            .WithName("AbortRollout")
            .WithSummary("Ends a rollout and rolls the model back to the previous version.");
    }

    private static RouteHandlerBuilder MapEnd(this RouteGroupBuilder group, string action, string state) => group
        .MapPost(
            $"/{{number:int}}/{action}",
            (RolloutStore store, int number, EndRolloutRequest request, CancellationToken cancellation) =>
                EndAsync(store, number, state, request.Reason, cancellation))
        .Audited()
        .WithParameter("number", "The number of the rollout.")
        .ProducesErrors(404, 409);

    private static async Task<Results<Ok<IReadOnlyList<Rollout>>, ValidationProblem>> ListRollouts(
        RolloutStore store, [AsParameters] OffsetPaging paging, CancellationToken cancellation, int limit = 50) =>
        Paging.Validate(limit) is { Count: > 0 } errors
            ? ApiErrors.Invalid(errors)
            : TypedResults.Ok(paging.Page(await store.ListAsync(paging.Offset, limit, cancellation), limit));

    private static async Task<Results<Ok<RolloutSettings>, ValidationProblem>> PutRolloutSettings(
        RolloutSettingsStore store, RolloutSettings settings, CancellationToken cancellation)
    {
        if (settings.Validate() is { Count: > 0 } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        await store.SaveAsync(settings, cancellation);
        return TypedResults.Ok(settings);
    }

    private static async Task<Results<Ok<Rollout>, ValidationProblem, ProblemHttpResult>> EndAsync(
        RolloutStore store, int number, string state, string? reason, CancellationToken cancellation)
    {
        if (string.IsNullOrWhiteSpace(reason) || reason.Length > AuditContext.MaxReasonLength)
        {
            return ApiErrors.Invalid("reason", $"Give a reason of at most {AuditContext.MaxReasonLength} characters.");
        }

        if (await store.EndAsync(number, state, $"Ended manually: {reason}", cancellation) is { } ended)
        {
            return TypedResults.Ok(ended);
        }

        return await store.FindAsync(number, cancellation) switch
        {
            null => ApiErrors.NotListed("rollout", "/v1/rollouts"),
            { EndedAt: null } => ApiErrors.Conflict(
                "Another rollout is running. To keep that test and drop this version, promote the tested one again."),
            var found => ApiErrors.Conflict($"The rollout has already ended. {found.Verdict}"),
        };
    }
}

/// <summary>A request to end a rollout before its test is decided.</summary>
/// <example>{"reason": "The sale starts today."}</example>
internal sealed record EndRolloutRequest
{
    /// <summary>The reason, which is stored in the audit trail.</summary>
    [Required]
    public string? Reason { get; init; }
}
