using System.Globalization;
using System.Security.Claims;
using System.Text.Json;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.RawLog;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Events;

/// <summary>Lists, counts, replays and discards rejected events.</summary>
internal static class RejectionEndpoints
{
    private const int MaxPageSize = 500;

    public static void MapRejections(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/rejected").RequireScope(Scopes.Ops, Scopes.System).WithTags("Rejected");
        var status = app.MapGroup("/v1/rejected").RequireScope(Scopes.Ops, Scopes.System, Scopes.Monitor)
            .WithTags("Rejected");
        status.MapGet("/", ListRejected)
            .WithParameter("state", "Selects events that are open, replayed or discarded, single lines (line), or all.")
            .WithParameter("offset", "The number of items to leave out, to jump to a page. A cursor is faster.")
            .WithSummary("Lists rejected events and lines, newest first.")
            .WithDescription(
                "Personal values are sealed. The payload, the detail and the message id need the scope customers.");
        status.MapGet("/summary", SummariseRejected)
            .WithSummary("Counts rejected events and lines by reason.");
        group.MapGet("/{id:guid}", GetRejected)
            .ProducesErrors(404)
            .WithSummary("Returns a rejected event or line.");
        group.MapPost("/{id:guid}/replay", ReplayRejected).Audited()
            .ProducesErrors(404, 408, 409, 422)
            .WithOwnBodyLimit()
            .Accepts<JsonElement>(isOptional: true, "application/json")
            .WithExample("""{"event": "Product Viewed", "userId": "ann", "properties": {"product_id": "mug"}}""")
            .WithSummary("Replays a rejected event.")
            .WithDescription(
                "The event is processed as it was received, unless the body contains a corrected version. If it "
                + "is rejected again, the stored event stays as it is.");
        group.MapPost("/{id:guid}/discard", DiscardRejected).Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Discards a rejected event.")
            .WithDescription("The event is no longer open, but can be replayed until it expires.");
        group.MapPost("/discard", DiscardRejectedByReason).Audited()
            .WithParameter("reason", "The code of the rejection reason, such as product_id_missing.")
            .WithSummary("Discards the open events that were rejected for one reason.")
            .WithDescription("Each request discards up to 100,000 events, oldest first.");
    }

    private static async Task<Results<Ok<RejectedPage>, ProblemHttpResult>> ListRejected(
        RejectionStore rejections,
        string? reason,
        [AsParameters] Paging paging,
        CancellationToken cancellation,
        int limit = 50,
        string state = "all",
        int offset = 0)
    {
        if (!RejectionStore.States.ContainsKey(state))
        {
            return ApiErrors.Create(
                StatusCodes.Status400BadRequest,
                "state must be open, replayed, discarded, line or all.",
                "Unknown state");
        }

        long? before = long.TryParse(paging.Cursor, NumberStyles.None, CultureInfo.InvariantCulture, out var position)
            ? position
            : null;
        if (before is null && !string.IsNullOrEmpty(paging.Cursor))
        {
            return LogEndpoints.UnknownCursor();
        }

        var max = Math.Clamp(limit, 1, MaxPageSize);
        var rows = await rejections.ListAsync(new(reason, state, Math.Max(0, offset)), before, max, cancellation);
        var next = paging.LinkNext(rows, max, row => row.Position);
        return TypedResults.Ok(new RejectedPage([.. rows.Select(row => row.Describe(paging.Context.User))], next));
    }

    private static async Task<Ok<IReadOnlyList<RejectionCount>>> SummariseRejected(
        RejectionStore rejections, CancellationToken cancellation) =>
        TypedResults.Ok(await rejections.CountAsync(cancellation));

    private static async Task<Results<Accepted<TrackResponse>, ProblemHttpResult>> ReplayRejected(
        Guid id,
        HttpContext context,
        RejectionStore rejections,
        Intake intake,
        RequestBodies bodies,
        CancellationToken cancellation)
    {
        if (await rejections.FindAsync(id, cancellation) is not { } rejection)
        {
            return NotFound();
        }

        var (body, problem) = await bodies.ReadAsync(context, cancellation);
        if (problem is not null)
        {
            return problem;
        }

        if (FindReplayError(rejection, body) is { } reason)
        {
            return ApiErrors.Conflict("Cannot be replayed", reason);
        }

        return !body.IsEmpty && BatchSlicer.FindError(body) is { } error
            ? IngestionProblems.Malformed(error)
            : await intake.ReplayAsync(context, rejection, body);
    }

    private static async Task<Results<Ok<RejectedItem>, ProblemHttpResult>> GetRejected(
        Guid id, RejectionStore rejections, ClaimsPrincipal caller, CancellationToken cancellation) =>
        await rejections.FindAsync(id, cancellation) is { } row ? TypedResults.Ok(row.Describe(caller)) : NotFound();

    private static async Task<Results<Ok<RejectedItem>, ProblemHttpResult>> DiscardRejected(
        Guid id, RejectionStore rejections, ClaimsPrincipal caller, TimeProvider clock, CancellationToken cancellation)
    {
        await rejections.DiscardAsync(id, null, clock.GetUtcNow(), cancellation);
        return await rejections.FindAsync(id, cancellation) switch
        {
            null => NotFound(),
            { Line: true } => ApiErrors.Conflict("A single line is never open, so it cannot be discarded."),
            { DiscardedAt: null } => ApiErrors.Conflict("The event has already been replayed."),
            var row => TypedResults.Ok(row.Describe(caller)),
        };
    }

    private static async Task<Ok<DiscardedEvents>> DiscardRejectedByReason(
        string reason, RejectionStore rejections, TimeProvider clock, CancellationToken cancellation) =>
        TypedResults.Ok(
            new DiscardedEvents(await rejections.DiscardAsync(null, reason, clock.GetUtcNow(), cancellation)));

    private static ProblemHttpResult NotFound() => ApiErrors.NotListed("rejection", "/v1/rejected");

    private static string? FindReplayError(StoredRejection rejection, ReadOnlyMemory<byte> body) => rejection switch
    {
        { Line: true } => "Lines cannot be replayed alone: send the corrected order as a new one.",

        // A caller cannot know whether the automatic replay was faster. The event is then a duplicate.
        { WaitsFor: not null, Payload: not null } when body.IsEmpty => null,
        { ReplayedAt: not null } => $"It was already replayed, as event {rejection.ReplayedEventId}.",
        { Payload: null } when body.IsEmpty => "Its content was not kept: send the corrected event as the body.",
        _ => null,
    };
}

/// <summary>The result of discarding events by reason.</summary>
/// <param name="Discarded">The number of events discarded.</param>
internal sealed record DiscardedEvents(int Discarded);

/// <summary>Describes stored rejections.</summary>
internal static class RejectedItems
{
    /// <summary>Leaves out what can name a customer, unless the caller may read customers.</summary>
    public static RejectedItem Describe(this StoredRejection row, ClaimsPrincipal caller) =>
        caller.MayReadCustomers() ? From(row) : From(row) with { MessageId = "***", Detail = null, Payload = null };

    private static RejectedItem From(StoredRejection row) => new(
        row.Id, row.Line, row.EventId, row.ReceivedAt, row.Client, row.MessageId, row.Kind, row.Reason, row.Path,
        row.Detail, row.Payload is null ? null : JsonSerializer.Deserialize<JsonElement>(row.Payload),
        row.ReplayedAt, row.ReplayedEventId, row.DiscardedAt, row is { Parsed: not null, DiscardedAt: null });
}
