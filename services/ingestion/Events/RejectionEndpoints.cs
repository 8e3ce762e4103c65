using System.Globalization;
using System.Text;
using System.Text.Json;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Ingestion.Envelopes;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Events;

/// <summary>Lists, counts and replays rejected events.</summary>
internal static class RejectionEndpoints
{
    private const int MaxPageSize = 500;

    public static void MapRejections(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/rejected").RequireScope(Scopes.Ops).WithTags("Rejected");
        group.MapGet("/", ListRejected).WithName(nameof(ListRejected))
            .WithSummary("Rejected events and lines, newest first, with personal values sealed.");
        group.MapGet("/summary", SummariseRejected).WithName(nameof(SummariseRejected))
            .WithSummary("Rejected events and lines by reason.");
        group.MapPost("/{id:guid}/replay", ReplayRejected).WithName(nameof(ReplayRejected))
            .ProducesErrors(404, 408, 409, 422)
            .WithOwnBodyLimit()
            .Accepts<JsonElement>(isOptional: true, "application/json")
            .WithExample("""{"event": "Product Viewed", "userId": "ann", "properties": {"product_id": "mug"}}""")
            .WithSummary("Reads a rejected event again, as it was or as corrected in the body.");
    }

    private static async Task<Results<Ok<RejectedPage>, ProblemHttpResult>> ListRejected(
        RejectionStore rejections,
        string? reason,
        [AsParameters] Paging paging,
        CancellationToken cancellation,
        int limit = 50)
    {
        long? before = null;
        if (!string.IsNullOrEmpty(paging.Cursor))
        {
            if (!long.TryParse(paging.Cursor, NumberStyles.None, CultureInfo.InvariantCulture, out var position))
            {
                return TypedResults.Problem(
                    title: "Unknown cursor",
                    detail: "cursor must be a value of next, or be left out.",
                    statusCode: StatusCodes.Status400BadRequest);
            }

            before = position;
        }

        var max = Math.Clamp(limit, 1, MaxPageSize);
        var rows = await rejections.ListAsync(reason, before, max, cancellation);
        var next = paging.LinkNext(rows, max, row => row.Position);
        return TypedResults.Ok(new RejectedPage([.. rows.Select(RejectedItem.From)], next));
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
            return TypedResults.Problem(title: "No such rejection", statusCode: StatusCodes.Status404NotFound);
        }

        var (body, problem) = await bodies.ReadAsync(context, cancellation);
        if (problem is not null)
        {
            return problem;
        }

        if (FindReplayError(rejection, body) is { } reason)
        {
            return TypedResults.Problem(
                title: "Cannot be replayed", detail: reason, statusCode: StatusCodes.Status409Conflict);
        }

        try
        {
            BatchSlicer.Check(body.IsEmpty ? "{}"u8.ToArray() : body);
        }
        catch (JsonException error)
        {
            return IngestionProblems.Malformed(error.Message);
        }

        var json = body.IsEmpty ? Encoding.UTF8.GetBytes(rejection.Payload!) : body;
        return await intake.ReplayAsync(context, rejection, json, cancellation);
    }

    private static string? FindReplayError(StoredRejection rejection, ReadOnlyMemory<byte> body) => rejection switch
    {
        { Line: true } => "Lines cannot be replayed alone: send the corrected order as a new one.",
        { ReplayedAt: not null } => $"It was already replayed, as event {rejection.ReplayedEventId}.",
        { Payload: null } when body.IsEmpty => "Its content was not kept: send the corrected event as the body.",
        _ => null,
    };
}

/// <summary>A page of rejections.</summary>
/// <param name="Items">The rejections, newest first.</param>
/// <param name="Next">Cursor of the next page; null if this is the last.</param>
internal sealed record RejectedPage(IReadOnlyList<RejectedItem> Items, string? Next);

/// <summary>A rejected event or line.</summary>
/// <param name="Id">The id for replaying it.</param>
/// <param name="Line">Whether only one line of an order or refund was rejected.</param>
/// <param name="EventId">The id that Ecom gave the event.</param>
/// <param name="ReceivedAt">The time of receipt.</param>
/// <param name="Client">The client name of the API key that sent it.</param>
/// <param name="MessageId">The sender's id of the event.</param>
/// <param name="Kind">The kind of event.</param>
/// <param name="Reason">The code of the rejection reason.</param>
/// <param name="Path">The field that caused the rejection.</param>
/// <param name="Detail">An explanation of the rejection.</param>
/// <param name="Payload">The event as it was sent, with personal values sealed. Null if it was not stored.</param>
/// <param name="ReplayedAt">The time at which it was replayed.</param>
/// <param name="ReplayedEventId">The id of the event that the replay created.</param>
internal sealed record RejectedItem(
    Guid Id,
    bool Line,
    Guid EventId,
    DateTimeOffset ReceivedAt,
    string Client,
    string MessageId,
    string Kind,
    string Reason,
    string Path,
    string? Detail,
    [property: AnyJson] JsonElement? Payload,
    DateTimeOffset? ReplayedAt,
    Guid? ReplayedEventId)
{
    public static RejectedItem From(StoredRejection row) => new(
        row.Id, row.Line, row.EventId, row.ReceivedAt, row.Client, row.MessageId, row.Kind, row.Reason, row.Path,
        row.Detail, row.Payload is null ? null : JsonSerializer.Deserialize<JsonElement>(row.Payload),
        row.ReplayedAt, row.ReplayedEventId);
}
