using Ecom.Fraud.Payments;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Fraud.Clearances;

/// <summary>The endpoints for listing and revoking clearances.</summary>
internal static class ClearanceEndpoints
{
    public static void MapClearances(this IEndpointRouteBuilder app)
    {
        var clearances = app.MapGroup("/v1/clearances").RequireScope(Scopes.Fraud);
        clearances.MapGet("", GetClearances)
            .WithParameter("active", "Returns only the clearances that apply now, or only the others.")
            .WithParameter("customer", "Returns only the clearances of this customer.")
            .WithParameter("case", "Returns only the clearances that came from this case.")
            .WithParameter("identifier", IdentifierQuery.Description)
            .WithSummary("Lists the clearances that false-positive outcomes created, newest first.");
        clearances.MapPost("/{clearanceId:guid}/revoke", RevokeClearance)
            .Audited()
            .ProducesErrors(404)
            .WithSummary("Ends a clearance, and any other of the same customer and card.");
    }

    private static async Task<Results<Ok<IReadOnlyList<Clearance>>, ValidationProblem>> GetClearances(
        ClearanceStore clearances,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        bool? active = null,
        string? customer = null,
        Guid? @case = null,
        string? identifier = null,
        int limit = 50)
    {
        if (Paging.Validate(limit) is { Count: > 0 } problems)
        {
            return ApiErrors.Invalid(problems);
        }

        var filter = new ClearanceFilter(active, CleanText.ForLookup(customer), @case, identifier);
        var (found, total) = await clearances.ListAsync(filter, paging.Offset, limit, cancellation);
        paging.SetTotal(total);
        return TypedResults.Ok(paging.Page(found, limit));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RevokeClearance(
        Guid clearanceId, ClearanceStore clearances, CancellationToken cancellation) =>
        await clearances.RevokeAsync(clearanceId, cancellation)
            ? TypedResults.NoContent()
            : ApiErrors.NotListed("clearance", "/v1/clearances");
}
