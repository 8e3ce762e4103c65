using Ecom.Fraud.Api;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Fraud.Recovery;

/// <summary>Serves the input that a recount of fraud's features needs in addition to the event log.</summary>
internal static class ConsistencyEndpoints
{
    private const int MaxLimit = 5_000;

    public static void MapConsistency(this IEndpointRouteBuilder app) =>
        app.MapGet("/v1/consistency/payments", ListAssessedPayments)
            .AuditedRead("recount")
            .WithParameter("limit", "The number of decisions to scan, from 1 to 5,000.")
            .WithSummary("Lists the payments that arrived through /v1/assess, for a recount of the features.")
            .RequireScope(Scopes.Admin);

    private static async Task<Results<Ok<AssessedPaymentPage>, ValidationProblem>> ListAssessedPayments(
        [AsParameters] Paging paging,
        AssessedPaymentReader payments,
        CancellationToken cancellation,
        int limit = MaxLimit)
    {
        if (Paging.Validate(limit, MaxLimit) is { Count: > 0 } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var page = await payments.ReadAsync(paging.Cursor ?? "", limit, cancellation);
        if (page.Next is { } next)
        {
            paging.LinkNext(next);
        }

        return TypedResults.Ok(page);
    }
}
