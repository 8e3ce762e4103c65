using System.Text.Json;

namespace Ecom.Api.Messaging;

/// <summary>A page of failed messages.</summary>
/// <param name="Items">The messages, newest first.</param>
/// <param name="Next">The cursor of the next page; null if this is the last.</param>
/// <param name="Counts">The number of messages that match the filter, by queue and exception type.</param>
public sealed record ErrorPage(IReadOnlyList<ErrorItem> Items, string? Next, IReadOnlyList<ParkedCount> Counts);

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
public sealed record ErrorItem(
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
    string? HandledReason);

/// <summary>A failed message with its headers, body and stack trace.</summary>
/// <param name="Message">The summary that the list also returns.</param>
/// <param name="ContentType">The content type set by the sender.</param>
/// <param name="Headers">The headers set by the sender.</param>
/// <param name="Body">The body, or null if it is not JSON.</param>
/// <param name="BodyText">The start of the body as text, if it is not JSON.</param>
/// <param name="BodyBytes">The length of the body in bytes.</param>
/// <param name="FaultStack">The start of the stack trace.</param>
public sealed record ErrorDetail(
    ErrorItem Message,
    string? ContentType,
    JsonElement Headers,
    [property: AnyJson] JsonElement? Body,
    string? BodyText,
    int BodyBytes,
    string? FaultStack);

/// <summary>The result of replaying or discarding messages by filter.</summary>
/// <param name="Handled">The number of messages replayed or discarded.</param>
/// <param name="Left">The number of matching messages that are still parked.</param>
public sealed record HandledErrors(int Handled, long Left);

/// <summary>The number of messages in a queue that failed with the same exception type.</summary>
public sealed record ParkedCount
{
    /// <summary>Name of the consumer's queue.</summary>
    public required string Queue { get; init; }

    /// <summary>Full name of the exception.</summary>
    public required string Fault { get; init; }

    /// <summary>The number of messages.</summary>
    public required long Messages { get; init; }
}
