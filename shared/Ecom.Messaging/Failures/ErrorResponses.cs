using System.ComponentModel.DataAnnotations;
using System.Text;
using System.Text.Json;
using Ecom.Hosting.OpenApi;

namespace Ecom.Messaging.Failures;

/// <summary>A page of failed messages.</summary>
/// <param name="Items">The messages, newest first.</param>
/// <param name="Next">The cursor of the next page; null if this is the last.</param>
/// <param name="Counts">The number of messages that match the filter, by queue and exception type.</param>
internal sealed record ErrorPage(IReadOnlyList<ErrorItem> Items, string? Next, IReadOnlyList<ParkedCount> Counts);

/// <summary>A failed message without its body.</summary>
/// <param name="Id">The id for reading, replaying or discarding the message.</param>
/// <param name="Queue">The queue of the consumer that failed.</param>
/// <param name="MessageId">The message's id on the bus.</param>
/// <param name="MessageType">The full name of the message type.</param>
/// <param name="Fault">The type of the exception.</param>
/// <param name="FaultMessage">The message of the exception.</param>
/// <param name="Attempts">The number of failed attempts.</param>
/// <param name="FirstFailedAt">The time of the first failure.</param>
/// <param name="LastFailedAt">The time of the last failure.</param>
/// <param name="TraceId">The id of the trace, as 32 hexadecimal digits.</param>
/// <param name="State">parked, replayed or discarded.</param>
/// <param name="HandledAt">The time at which it was replayed or discarded.</param>
/// <param name="HandledBy">The client that replayed or discarded it.</param>
/// <param name="HandledReason">The reason given for discarding it.</param>
internal sealed record ErrorItem(
    Guid Id,
    string Queue,
    string? MessageId,
    string? MessageType,
    string Fault,
    string FaultMessage,
    int Attempts,
    DateTimeOffset FirstFailedAt,
    DateTimeOffset LastFailedAt,
    string? TraceId,
    string State,
    DateTimeOffset? HandledAt,
    string? HandledBy,
    string? HandledReason)
{
    public static ErrorItem From(ParkedMessage row) => new(
        row.Id, row.Queue, row.MessageId, row.MessageType, row.FaultType, row.FaultMessage, row.Attempts,
        row.FirstFailedAt, row.LastFailedAt, row.TraceId, row.State, row.HandledAt, row.HandledBy, row.HandledReason);
}

/// <summary>A failed message with its headers, body and stack trace.</summary>
/// <param name="Message">The summary that the list also returns.</param>
/// <param name="ContentType">The content type set by the sender.</param>
/// <param name="Headers">The headers set by the sender.</param>
/// <param name="Body">The body, or null if it is not JSON.</param>
/// <param name="BodyText">The start of the body as text, if it is not JSON.</param>
/// <param name="BodyBytes">The length of the body in bytes.</param>
/// <param name="FaultStack">The start of the stack trace.</param>
internal sealed record ErrorDetail(
    ErrorItem Message,
    string? ContentType,
    JsonElement Headers,
    [property: AnyJson] JsonElement? Body,
    string? BodyText,
    int BodyBytes,
    string? FaultStack)
{
    private const int MaxTextBytes = 10_000;

    public static ErrorDetail From(ParkedMessage row)
    {
        var body = ReadJson(row.Body);
        return new ErrorDetail(
            ErrorItem.From(row),
            row.ContentType,
            JsonElement.Parse(row.Headers),
            body,
            body is null ? Text(row.Body) : null,
            row.Body.Length,
            row.FaultStack);
    }

    private static string Text(byte[] body) =>
        Encoding.UTF8.GetString(body.AsSpan(0, Math.Min(body.Length, MaxTextBytes)));

    private static JsonElement? ReadJson(byte[] body)
    {
        try
        {
            return JsonElement.Parse(body);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

/// <summary>Selects parked messages. A filter that is null matches all messages.</summary>
/// <example>{"queue": "fraud-order-placed", "limit": 100}</example>
internal record ErrorSelection
{
    /// <summary>Name of the consumer's queue.</summary>
    public string? Queue { get; init; }

    /// <summary>The full or short name of the message type, for example "OrderPlaced".</summary>
    public string? Type { get; init; }

    /// <summary>The maximum number of messages, from 1 to 1,000. The default is 1,000.</summary>
    public int? Limit { get; init; }

    internal ParkedFilter Filter => new(
        string.IsNullOrWhiteSpace(Queue) ? null : Queue, string.IsNullOrWhiteSpace(Type) ? null : Type, null);
}

/// <summary>Selects the parked messages to discard and gives the reason.</summary>
/// <example>{"queue": "fraud-order-placed", "reason": "Test orders from the staging shop."}</example>
internal sealed record ErrorDiscard : ErrorSelection
{
    /// <summary>Why the messages are discarded, for the audit record. Required.</summary>
    [Required]
    public string? Reason { get; init; }
}

/// <summary>The result of replaying or discarding messages by filter.</summary>
/// <param name="Handled">The number of messages replayed or discarded.</param>
/// <param name="Left">The number of matching messages that are still parked.</param>
internal sealed record HandledErrors(int Handled, long Left);
