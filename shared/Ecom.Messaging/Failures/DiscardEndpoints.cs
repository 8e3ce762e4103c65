using System.Security.Claims;
using Ecom.Api.Messaging;
using Ecom.Hosting.Http;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;

namespace Ecom.Messaging.Failures;

/// <summary>Permanently discards parked messages and records the reason.</summary>
internal static class DiscardEndpoints
{
    private const int MaxReasonLength = 500;

    public static void MapDiscards(this RouteGroupBuilder group)
    {
        group.MapPost("/{id:guid}/discard", DiscardError).Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Discards one parked message.");
        group.MapPost("/discard", DiscardErrors).Audited()
            .WithSummary("Discards parked messages of a queue or type, oldest first.");
    }

    private static async Task<Results<Ok<ErrorItem>, ProblemHttpResult>> DiscardError(
        Guid id,
        ErrorDiscard discard,
        ClaimsPrincipal caller,
        ParkedMessages parked,
        ParkedCounts counts,
        CancellationToken cancellation)
    {
        if (Validate(discard) is { } problem)
        {
            return problem;
        }

        var discarded = await parked.DiscardAsync(id, ApiErrors.GetCallerName(caller), discard.Reason!, cancellation);
        await counts.ReloadAsync(cancellation);
        if (await parked.FindAsync(id, cancellation) is not { } row)
        {
            return ErrorEndpoints.NotFound();
        }

        return discarded
            ? TypedResults.Ok(ErrorResponses.ToItem(row))
            : ApiErrors.Conflict(
                "Already handled",
                $"It was {row.State} by {row.HandledBy} at {row.HandledAt:u}. There is nothing left to do.");
    }

    private static async Task<Results<Ok<HandledErrors>, ProblemHttpResult>> DiscardErrors(
        ErrorDiscard discard,
        ClaimsPrincipal caller,
        ParkedMessages parked,
        ParkedCounts counts,
        CancellationToken cancellation)
    {
        if (Validate(discard) is { } problem)
        {
            return problem;
        }

        var filter = discard.Filter;
        if (filter is { Queue: null, Type: null })
        {
            return ErrorEndpoints.Invalid(
                "Nothing selected", "Name a queue or a type. Discarded messages will never have an effect.");
        }

        var discarded = await parked.DiscardAsync(
            filter, ErrorEndpoints.Limit(discard), ApiErrors.GetCallerName(caller), discard.Reason!, cancellation);
        await counts.ReloadAsync(cancellation);
        return await ErrorEndpoints.CountRemainingAsync(discarded, filter, parked, cancellation);
    }

    private static ProblemHttpResult? Validate(ErrorDiscard discard) =>
        string.IsNullOrWhiteSpace(discard.Reason) || discard.Reason.Length > MaxReasonLength
            ? ErrorEndpoints.Invalid(
                "No reason",
                $"reason must say why it can be discarded, in at most {MaxReasonLength} characters.")
            : null;
}
