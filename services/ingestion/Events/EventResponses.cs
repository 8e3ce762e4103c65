using System.Diagnostics;
using System.Text.Json.Serialization;
using Ecom.Hosting.Http;
using Ecom.Ingestion.Envelopes;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Events;

/// <summary>The response to a batch, with the result of each event in request order.</summary>
/// <param name="TraceId">The id of the trace, as 32 hexadecimal digits.</param>
/// <param name="Accepted">The number of new events.</param>
/// <param name="Duplicates">The number of events that had been received before.</param>
/// <param name="Rejected">The number of invalid events.</param>
/// <param name="Lines">The same counts for the lines of orders and refunds.</param>
/// <param name="Results">The result of each event.</param>
internal sealed record BatchResponse(
    string? TraceId, int Accepted, int Duplicates, int Rejected, LineCounts Lines, IReadOnlyList<EventResult> Results)
{
    public static BatchResponse From(IReadOnlyList<ReadEvent> events, IReadOnlyList<EventOutcome> outcomes)
    {
        var results = events.Zip(outcomes, EventResult.From).ToArray();
        int Count(OutcomeStatus status) => outcomes.Count(outcome => outcome.Status == status);
        int Lines(OutcomeStatus status) => events.Zip(outcomes)
            .Where(pair => pair.Second.Status == status).Sum(pair => pair.First.LineCount);
        var rejectedLines = events.Zip(outcomes)
            .Where(pair => pair.Second.Status == OutcomeStatus.Accepted).Sum(pair => pair.First.RejectedLines.Count);
        return new BatchResponse(
            Activity.Current?.TraceId.ToHexString(),
            Count(OutcomeStatus.Accepted),
            Count(OutcomeStatus.Duplicate),
            Count(OutcomeStatus.Rejected),
            new LineCounts(
                Lines(OutcomeStatus.Accepted) - rejectedLines,
                Lines(OutcomeStatus.Duplicate),
                Lines(OutcomeStatus.Rejected) + rejectedLines),
            results);
    }
}

/// <summary>Counts of order and refund lines. The three counts add up to the number of lines sent.</summary>
/// <param name="Accepted">The number of accepted lines.</param>
/// <param name="Duplicates">The number of lines that had been received before.</param>
/// <param name="Rejected">The number of invalid lines.</param>
internal sealed record LineCounts(int Accepted, int Duplicates, int Rejected);

/// <summary>The result for one event.</summary>
/// <param name="MessageId">The sender's message id, or a generated one if none was sent.</param>
/// <param name="Status">"accepted", "duplicate" or "rejected".</param>
/// <param name="EventId">
/// The event id assigned by Ecom. For a duplicate it is the original event's id, and for a rejected event it is the id
/// to replay.
/// </param>
/// <param name="Reason">The reason code if the event was rejected; otherwise null.</param>
/// <param name="Path">The JSON path of the error within the event; null unless it was rejected.</param>
/// <param name="Detail">Details that help to correct the event; may be null.</param>
/// <param name="RejectedLines">The order or refund lines that were rejected individually.</param>
/// <param name="Ignored">
/// The unreadable fields of an accepted event, or the unreadable and unknown fields of a product. Absent if none.
/// </param>
internal sealed record EventResult(
    string MessageId,
    string Status,
    Guid EventId,
    string? Reason,
    string? Path,
    string? Detail,
    IReadOnlyList<LineResult> RejectedLines,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<IgnoredField>? Ignored)
{
    public static EventResult From(ReadEvent read, EventOutcome outcome) => new(
        read.MessageId,
        outcome.Status.ToString().ToLowerInvariant(),
        outcome.EventId,
        outcome.Rejection?.Reason,
        ErrorText.Shorten(outcome.Rejection?.Path),
        ErrorText.Shorten(outcome.Rejection?.Detail),
        outcome.Status == OutcomeStatus.Duplicate
            ? []
            : [.. read.RejectedLines.Select(line => new LineResult(line.Path, line.Reason))],
        (outcome.Status == OutcomeStatus.Accepted || read.ProductUpdate is not null) && read.Ignored.Count > 0
            ? [.. read.Ignored.Select(value =>
                new IgnoredField(ErrorText.Shorten(value.Path), value.Reason, ErrorText.Shorten(value.Detail)))]
            : null);
}

/// <summary>A field that was not stored.</summary>
/// <param name="Path">JSON path inside the event.</param>
/// <param name="Reason">The reason code for ignoring the field.</param>
/// <param name="Detail">Details that help to correct the field; may be null.</param>
internal sealed record IgnoredField(string Path, string Reason, string? Detail);

/// <summary>A rejected order or refund line.</summary>
/// <param name="Path">The position of the line in the event.</param>
/// <param name="Reason">The code of the rejection reason.</param>
internal sealed record LineResult(string Path, string Reason);

/// <summary>The response to a single event.</summary>
internal sealed record TrackResponse(string? TraceId, EventResult Result);

/// <summary>Creates the error responses of the ingestion endpoints.</summary>
internal static class IngestionProblems
{
    public static ProblemHttpResult Malformed(string detail) => ApiErrors.Create(
        StatusCodes.Status400BadRequest, detail, "Malformed JSON");

    public static ProblemHttpResult TooLarge(string detail) => ApiErrors.Create(
        StatusCodes.Status413PayloadTooLarge, detail, "Too large");

    public static ProblemHttpResult UnknownCompression(HttpContext context, string encoding)
    {
        // RFC 7694: a 415 response lists the accepted encodings in Accept-Encoding.
        const string Known = "gzip, br, deflate, zstd";
        context.Response.Headers.AcceptEncoding = Known;
        return ApiErrors.Create(
            StatusCodes.Status415UnsupportedMediaType,
            $"Content-Encoding \"{encoding}\" is not supported. Use one of: {Known}.",
            "Unknown compression");
    }

    public static ProblemHttpResult TooSlow(HttpContext context, TimeSpan limit)
    {
        // Otherwise the rest of the body would be read as the next request.
        context.Response.Headers.Connection = "close";
        return ApiErrors.Create(
            StatusCodes.Status408RequestTimeout,
            $"A request must arrive within {limit.TotalSeconds} seconds.",
            "Too slow");
    }

    public static ProblemHttpResult Busy(HttpContext context, string detail, int retrySeconds)
    {
        context.Response.Headers.RetryAfter =
            retrySeconds.ToString(System.Globalization.CultureInfo.InvariantCulture);
        return ApiErrors.Unavailable("Try again later", detail);
    }

    /// <summary>
    /// Creates the response for a batch whose events were all rejected, with the first rejection and all results.
    /// </summary>
    public static ProblemHttpResult AllRejected(IReadOnlyList<EventResult> results)
    {
        var problem = Rejected(results[0]);
        problem.ProblemDetails.Extensions["results"] = results;
        return problem;
    }

    public static ProblemHttpResult Rejected(EventResult result) => ApiErrors.Create(
        StatusCodes.Status422UnprocessableEntity,
        result.Detail ?? $"{result.Reason} at {result.Path}",
        "Event rejected",
        new Dictionary<string, object?>
        {
            ["messageId"] = result.MessageId,
            ["eventId"] = result.EventId,
            ["reason"] = result.Reason,
            ["path"] = result.Path,
            ["rejectedLines"] = result.RejectedLines,
        });
}
