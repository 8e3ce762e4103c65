using Ecom.Analytics.Stats;
using Ecom.Contracts.Sales;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Analytics.Alerts;

/// <summary>The endpoint that lists unusual drops in sales.</summary>
internal static class AlertEndpoints
{
    public static void MapAlerts(this IEndpointRouteBuilder app) =>
        app.MapGet("/v1/sales-alerts", ListSalesAlerts).WithTags("Changes")
            .WithSummary("Lists the days with an unusual drop in orders, newest first.")
            .RequireScope(Scopes.View, Scopes.Read);

    private static async Task<Results<Ok<IReadOnlyList<SalesDropDetected>>, ValidationProblem>> ListSalesAlerts(
        AlertStore store,
        [AsParameters] PeriodParameters period,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        int limit = 50)
    {
        if (Paging.Validate(limit) is { Count: > 0 } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var alerts = await store.ListAsync(period.Parse(), cancellation);
        paging.SetTotal(alerts.Count);
        return TypedResults.Ok(paging.Page([.. alerts.Skip(paging.Offset).Take(limit)], limit));
    }
}
