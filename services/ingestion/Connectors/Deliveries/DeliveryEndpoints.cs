using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Connectors.Deliveries;

/// <summary>Shows what became of a connector's deliveries.</summary>
internal static class DeliveryEndpoints
{
    public static void Map(IEndpointRouteBuilder reads, IEndpointRouteBuilder repairs)
    {
        var group = repairs.MapGroup("/{connectorId}/deliveries");
        reads.MapGet("/{connectorId}/deliveries", GetConnectorDeliveries)
            .ProducesErrors(404)
            .WithSummary("Lists the latest 1,000 webhooks and pulled objects, newest first.");
        group.MapPost("/retry", RetryDeliveries).Audited()
            .ProducesErrors(404)
            .WithSummary("Processes the failed and skipped deliveries again.");
        group.MapPost("/dismiss", DismissDeliveries).Audited()
            .ProducesErrors(404)
            .WithParameter("waiting", "Dismisses those that wait for their order instead of the failed ones.")
            .WithSummary("Marks the failed deliveries as skipped, and deletes their bodies.");
    }

    private static async Task<Results<Ok<IReadOnlyList<DeliveryResponse>>, ValidationProblem, ProblemHttpResult>>
        GetConnectorDeliveries(
            string connectorId,
            string? state,
            [AsParameters] OffsetPaging paging,
            ConnectorStore connectors,
            DeliveryLogStore log,
            CancellationToken cancellation,
            int limit = 50)
    {
        var errors = Paging.Validate(limit);
        if (state is not null && !States.All.Contains(state))
        {
            errors[nameof(state)] = [$"Must be one of: {string.Join(", ", States.All)}."];
        }

        if (errors.Count > 0)
        {
            return ApiErrors.Invalid(errors);
        }

        if (await connectors.FindAsync(connectorId, cancellation) is null)
        {
            return ConnectorEndpoints.NotFound();
        }

        var latest = await log.ListAsync(connectorId, state, cancellation);
        paging.SetTotal(latest.Count);

        // A delivery without a subject is about a customer, whom its detail can name.
        var page = latest.Skip(paging.Offset).Take(limit)
            .Select(one => one.Subject is null && !paging.Context.User.MayReadCustomers()
                ? one with { Detail = null }
                : one);
        return TypedResults.Ok(paging.Page([.. page], limit));
    }

    private static async Task<Results<Ok<ChangedDeliveries>, ProblemHttpResult>> RetryDeliveries(
        string connectorId,
        ConnectorStore connectors,
        DeliveryLogStore log,
        DeliveryJob processing,
        CancellationToken cancellation)
    {
        if (await connectors.FindAsync(connectorId, cancellation) is null)
        {
            return ConnectorEndpoints.NotFound();
        }

        var count = await log.RetryAsync(connectorId, cancellation);
        processing.Notify();
        return TypedResults.Ok(new ChangedDeliveries(count));
    }

    private static async Task<Results<Ok<ChangedDeliveries>, ProblemHttpResult>> DismissDeliveries(
        string connectorId,
        ConnectorStore connectors,
        DeliveryLogStore log,
        CancellationToken cancellation,
        bool waiting = false) =>
        await connectors.FindAsync(connectorId, cancellation) is null
            ? ConnectorEndpoints.NotFound()
            : TypedResults.Ok(new ChangedDeliveries(await log.DismissAsync(connectorId, waiting, cancellation)));
}
