using Ecom.Hosting.Http;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;

namespace Ecom.Webhooks;

/// <summary>Lists and replays a webhook's deliveries, including dead letters.</summary>
internal static class DeliveryEndpoints
{
    private static readonly string[] _states = ["pending", "delivered", "dead"];

    public static void MapDeliveries(this RouteGroupBuilder webhooks)
    {
        webhooks.MapGet("/{webhookId:guid}/deliveries", GetDeliveries)
            .WithName(nameof(GetDeliveries))
            .WithParameter("state", "pending, delivered or dead.")
            .ProducesErrors(404)
            .WithSummary("Deliveries; state=dead lists dead letters.");
        webhooks.MapPost("/{webhookId:guid}/deliveries/{deliveryId:guid}/replay", ReplayDelivery)
            .WithName(nameof(ReplayDelivery))
            .ProducesErrors(404)
            .WithSummary("Sends a finished delivery again, with the same id.");
        webhooks.MapPost("/{webhookId:guid}/replay", ReplayDeliveries)
            .WithName(nameof(ReplayDeliveries))
            .ProducesErrors(404)
            .WithSummary("Sends the dead letters of a range of events or of a time again, with the same ids.")
            .WithDescription(
                "from and to are positions, since and until times; delivered=true sends delivered ones too.");
    }

    private static async Task<Results<Ok<Page<Delivery>>, ValidationProblem, ProblemHttpResult>> GetDeliveries(
        Guid webhookId,
        WebhookStore webhooks,
        DeliveryStore deliveries,
        [AsParameters] PositionPaging paging,
        CancellationToken cancellation,
        string? state = null,
        int limit = 100)
    {
        var problems = paging.Validate(limit);
        if (state is not null && !_states.Contains(state))
        {
            problems[nameof(state)] = [$"One of: {string.Join(", ", _states)}."];
        }

        if (problems.Count > 0)
        {
            return TypedResults.ValidationProblem(problems);
        }

        if (await webhooks.FindAsync(webhookId, cancellation) is null)
        {
            return WebhookEndpoints.NotFound();
        }

        var found = await deliveries.ListAsync(webhookId, state, paging.Position, limit, cancellation);
        return TypedResults.Ok(paging.Page(found, limit, one => one.Number));
    }

    private static async Task<Results<Ok<ReplayResponse>, ProblemHttpResult>> ReplayDelivery(
        Guid webhookId, Guid deliveryId, DeliveryStore deliveries, CancellationToken cancellation)
    {
        var replayed = await deliveries.ReplayAsync(
            webhookId, new ReplayedRange { DeliveryId = deliveryId, Delivered = true }, cancellation);
        return replayed == 1
            ? TypedResults.Ok(new ReplayResponse { Replayed = replayed })
            : TypedResults.Problem(
                title: "No such finished delivery",
                detail: "It does not exist, or is still pending.",
                statusCode: StatusCodes.Status404NotFound);
    }

    private static async Task<Results<Ok<ReplayResponse>, ValidationProblem, ProblemHttpResult>> ReplayDeliveries(
        Guid webhookId,
        ReplayRequest? body,
        WebhookStore webhooks,
        DeliveryStore deliveries,
        CancellationToken cancellation)
    {
        var all = new ReplayedRange();
        var range = new ReplayedRange
        {
            From = body?.From ?? all.From,
            To = body?.To ?? all.To,
            Since = body?.Since ?? all.Since,
            Until = body?.Until ?? all.Until,
            Delivered = body?.Delivered == true,
        };
        if (range.From < 0 || range.To < range.From)
        {
            return WebhookEndpoints.Invalid("from", "Positions of events, from ≤ to.");
        }

        if (range.Until < range.Since)
        {
            return WebhookEndpoints.Invalid("since", "Times of events, since ≤ until.");
        }

        return await webhooks.FindAsync(webhookId, cancellation) is null
            ? WebhookEndpoints.NotFound()
            : TypedResults.Ok(new ReplayResponse
            {
                Replayed = await deliveries.ReplayAsync(webhookId, range, cancellation),
            });
    }
}
