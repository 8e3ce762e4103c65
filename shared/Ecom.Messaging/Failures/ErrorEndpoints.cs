using System.Globalization;
using System.Security.Claims;
using Ecom.Api.Messaging;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using RabbitMQ.Client.Exceptions;

namespace Ecom.Messaging.Failures;

/// <summary>Lists, reads and replays messages that this service failed to handle.</summary>
internal static class ErrorEndpoints
{
    private const int MaxPageSize = 500;
    private const int MaxBatchSize = 1_000;

    private static readonly string[] _states =
        [ParkedMessage.Parked, ParkedMessage.Replayed, ParkedMessage.Discarded];

    public static void MapErrors(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/errors").RequireScope(Scopes.Ops, Scopes.System).WithTags("Errors");
        app.MapGet("/v1/errors", ListErrors)
            .RequireScope(Scopes.Ops, Scopes.System, Scopes.Monitor).WithTags("Errors")
            .WithParameter("type", "The message type, such as OrderPlaced.")
            .WithParameter("state", "Filters by state: parked (default), replayed, discarded or all.")
            .WithSummary("Lists failed messages, newest first.")
            .WithDescription("The response also counts the messages by queue and exception type.");
        group.MapGet("/{id:guid}", GetError)
            .NamesCustomers().ProducesErrors(404)
            .WithSummary("Returns a failed message with its headers, body, exception and stack trace.")
            .WithDescription("The body can name a customer, so the scope system also needs the scope customers.");
        group.MapPost("/{id:guid}/replay", ReplayError).Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Replays a failed message.")
            .WithDescription("The message is sent back to its queue. The request is safe to repeat.");
        group.MapPost("/replay", ReplayErrors).Audited()
            .WithSummary("Replays parked messages, oldest first.")
            .WithDescription("Each request sends up to 1,000 messages back to their queues.");
        group.MapDiscards();
    }

    private static async Task<Results<Ok<ErrorPage>, ProblemHttpResult>> ListErrors(
        ParkedMessages parked,
        string? queue,
        string? type,
        [AsParameters] Paging paging,
        CancellationToken cancellation,
        string state = ParkedMessage.Parked,
        int limit = 50)
    {
        if (state != "all" && !_states.Contains(state))
        {
            return Invalid("Unknown state", "state must be parked, replayed, discarded or all.");
        }

        long? position = null;
        if (NullIfBlank(paging.Cursor) is { } cursor)
        {
            if (!long.TryParse(cursor, NumberStyles.None, CultureInfo.InvariantCulture, out var value))
            {
                return Invalid("Unknown cursor", "cursor must be a value of next, or be left out.");
            }

            position = value;
        }

        var filter = new ParkedFilter(NullIfBlank(queue), NullIfBlank(type), state == "all" ? null : state);
        var max = Math.Clamp(limit, 1, MaxPageSize);
        var rows = await parked.ListAsync(filter, position, max, cancellation);
        var counts = await parked.CountAsync(filter, cancellation);
        var next = paging.LinkNext(rows, max, row => row.Position);
        return TypedResults.Ok(new ErrorPage([.. rows.Select(ErrorResponses.ToItem)], next, counts));
    }

    private static async Task<Results<Ok<ErrorDetail>, ProblemHttpResult>> GetError(
        Guid id, ParkedMessages parked, CancellationToken cancellation) =>
        await parked.FindAsync(id, cancellation) is { } row
            ? TypedResults.Ok(ErrorResponses.ToDetail(row))
            : NotFound();

    private static async Task<Results<Ok<ErrorItem>, ProblemHttpResult>> ReplayError(
        Guid id, ClaimsPrincipal caller, Replay replay, ParkedMessages parked, CancellationToken cancellation)
    {
        try
        {
            return await replay.OneAsync(id, ApiErrors.GetCallerName(caller), cancellation)
                && await parked.FindAsync(id, cancellation) is { } row
                    ? TypedResults.Ok(ErrorResponses.ToItem(row))
                    : NotFound();
        }
        catch (Exception error) when (error is RabbitMQClientException or BrokerUnreachableException)
        {
            return NotPublished(error);
        }
    }

    private static async Task<Results<Ok<HandledErrors>, ProblemHttpResult>> ReplayErrors(
        ClaimsPrincipal caller,
        Replay replay,
        ParkedMessages parked,
        CancellationToken cancellation,
        [FromBody] ErrorSelection? selection = null)
    {
        var filter = (selection ?? new ErrorSelection()).Filter;
        try
        {
            var replayed = await replay.ManyAsync(
                filter, Limit(selection), ApiErrors.GetCallerName(caller), cancellation);
            return await CountRemainingAsync(replayed, filter, parked, cancellation);
        }
        catch (Exception error) when (error is RabbitMQClientException or BrokerUnreachableException)
        {
            return NotPublished(error);
        }
    }

    public static async Task<Ok<HandledErrors>> CountRemainingAsync(
        int handled, ParkedFilter filter, ParkedMessages parked, CancellationToken cancellation)
    {
        var left = await parked.CountAsync(filter with { State = ParkedMessage.Parked }, cancellation);
        return TypedResults.Ok(new HandledErrors(handled, left.Sum(count => count.Messages)));
    }

    public static int Limit(ErrorSelection? selection) => Math.Clamp(selection?.Limit ?? MaxBatchSize, 1, MaxBatchSize);

    private static string? NullIfBlank(string? text) => string.IsNullOrWhiteSpace(text) ? null : text;

    public static ProblemHttpResult NotFound() => ApiErrors.NotFound(
        "No such message",
        "This service has no failed message with this id. GET /v1/errors lists them. A replayed or "
            + "discarded message is retained for 30 days.");

    private static ProblemHttpResult NotPublished(Exception error) => error is PublishException { IsReturn: true }
        ? ApiErrors.Conflict(
            "Its queue is gone",
            "No consumer has this queue any more. Discard the message, or deploy its consumer again first.")
        : ApiErrors.Unavailable(
            "RabbitMQ cannot be reached",
            "Messages that are not marked as replayed are still parked. Replay them again when the broker is "
                + "back: repeating this is harmless.");

    public static ProblemHttpResult Invalid(string title, string detail) => ApiErrors.Create(
        StatusCodes.Status400BadRequest, detail, title);
}
