using Ecom.Hosting.Http;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;

namespace Ecom.Webhooks;

/// <summary>Lists and replays a webhook's deliveries, including dead letters.</summary>
internal static class DeliveryEndpoints
{
    private static readonly string[] _states = ["pending", "delivered", "dead"];
    private static readonly SortFields<string> _sortFields = new(("number", "number"), ("attempts", "attempts"));

    public static void MapDeliveries(this RouteGroupBuilder webhooks)
    {
        webhooks.MapGet("/{webhookId:guid}/deliveries", GetDeliveries)
            .WithParameter("state", "Filters by state: pending, delivered or dead (dead letters).")
            .WithParameter("sort", _sortFields.Description)
            .ProducesErrors(404)
            .WithSummary("Lists a webhook's deliveries, oldest first.");
        webhooks.MapPost("/{webhookId:guid}/deliveries/{deliveryId:guid}/replay", ReplayDelivery)
            .Audited()
            .ProducesErrors(404)
            .WithSummary("Sends a finished delivery again with its original id.");
        webhooks.MapPost("/{webhookId:guid}/replay", ReplayDeliveries)
            .Audited()
            .ProducesErrors(404)
            .WithSummary("Sends a webhook's dead letters again with their original ids.")
            .WithDescription(
                "Select events by position with from and to, or by time with since and until. "
                + "Set delivered to true to include successful deliveries.");
    }

    private static async Task<Results<Ok<Page<Delivery>>, ValidationProblem, ProblemHttpResult>> GetDeliveries(
        Guid webhookId,
        WebhookStore webhooks,
        DeliveryStore deliveries,
        [AsParameters] PositionPaging paging,
        CancellationToken cancellation,
        string? state = null,
        string? sort = null,
        int limit = 100)
    {
        var problems = Paging.Validate(limit);
        if (state is not null && !_states.Contains(state))
        {
            problems[nameof(state)] = [$"One of: {string.Join(", ", _states)}."];
        }

        if (problems.Count > 0)
        {
            return ApiErrors.Invalid(problems);
        }

        if (await webhooks.FindAsync(webhookId, cancellation) is null)
        {
            return WebhookEndpoints.NotFound();
        }

        if (sort is null)
        {
            var found = await deliveries.ListAsync(webhookId, state, paging.Position, limit, cancellation);
            return TypedResults.Ok(paging.Page(found, limit, one => one.Number));
        }

        // The cursor of a sorted list is an offset.
        var (sorted, total) = await deliveries.ListSortedAsync(
            webhookId, state, _sortFields.ToSql(sort), paging.Position, limit, cancellation);
        paging.SetTotal(total);
        return TypedResults.Ok(paging.Page(sorted, limit, _ => paging.Position + sorted.Count));
    }

    private static async Task<Results<Ok<ReplayResponse>, ProblemHttpResult>> ReplayDelivery(
        Guid webhookId, Guid deliveryId, DeliveryStore deliveries, CancellationToken cancellation)
    {
        var replayed = await deliveries.ReplayAsync(
            webhookId, deliveryId, new ReplayRequest { Delivered = true }, cancellation);
        return replayed == 1
            ? TypedResults.Ok(new ReplayResponse { Replayed = replayed })
            : ApiErrors.NotFound("No such finished delivery", "It does not exist, or is still pending.");
    }

    private static async Task<Results<Ok<ReplayResponse>, ValidationProblem, ProblemHttpResult>> ReplayDeliveries(
        Guid webhookId,
        ReplayRequest? body,
        WebhookStore webhooks,
        DeliveryStore deliveries,
        CancellationToken cancellation)
    {
        body ??= new ReplayRequest();
        var range = body.GetRange();
        if (range.From < 0 || range.To < range.From)
        {
            return ApiErrors.Invalid("from", "Must be an event position between 0 and to.");
        }

        if (range.Until < range.Since)
        {
            return ApiErrors.Invalid("since", "Must not be later than until.");
        }

        return await webhooks.FindAsync(webhookId, cancellation) is null
            ? WebhookEndpoints.NotFound()
            : TypedResults.Ok(new ReplayResponse
            {
                Replayed = await deliveries.ReplayAsync(webhookId, deliveryId: null, body, cancellation),
            });
    }
}
