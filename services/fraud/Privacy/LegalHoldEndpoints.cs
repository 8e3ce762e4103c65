using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Fraud.Privacy;

/// <summary>The endpoints for listing and releasing legal holds.</summary>
internal static class LegalHoldEndpoints
{
    public static void MapLegalHolds(this IEndpointRouteBuilder app)
    {
        var holds = app.MapGroup("/v1/legal-holds").RequireScope(Scopes.Fraud).WithTags("Privacy");
        holds.MapGet("", ListLegalHolds)
            .WithParameter("customer", "Returns the holds of this erased customer or browser.")
            .WithParameter("identifier", "Returns the holds with this device id or result of `/v1/identifiers/hash`.")
            .WithSummary("Lists the confirmed frauds that are kept after erasures, the last to expire first.");
        holds.MapDelete("/{holdId:guid}", ReleaseLegalHold)
            .Audited()
            .ProducesErrors(404)
            .WithSummary("Releases a legal hold early, which deletes it.");
    }

    private static async Task<Results<Ok<IReadOnlyList<LegalHoldRecord>>, ValidationProblem>> ListLegalHolds(
        LegalHoldStore holds,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? customer = null,
        string? identifier = null,
        int limit = 50)
    {
        if (Paging.Validate(limit) is { Count: > 0 } problems)
        {
            return ApiErrors.Invalid(problems);
        }

        var filter = new LegalHoldFilter(
            CleanText.ForLookup(customer) is { } id ? [id] : [], identifier?.Split(',') ?? []);
        paging.SetTotal(await holds.CountAsync(filter, cancellation));
        return TypedResults.Ok(paging.Page(await holds.ListAsync(filter, paging.Offset, limit, cancellation), limit));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> ReleaseLegalHold(
        Guid holdId, LegalHoldStore holds, CancellationToken cancellation) =>
        await holds.ReleaseAsync(holdId, cancellation)
            ? TypedResults.NoContent()
            : ApiErrors.NotListed("legal hold", "/v1/legal-holds");
}
