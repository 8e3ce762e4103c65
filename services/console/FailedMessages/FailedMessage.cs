using System.Text.Json;
using Ecom.Console.Api;

namespace Ecom.Console.FailedMessages;

/// <summary>A message that a service could not handle.</summary>
public sealed record FailedMessage(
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
    /// <summary>The services that use the message bus.</summary>
    public static IEnumerable<string> Services => ServiceApi.Services.Where(service => service != "console");

    public string Service { get; init; } = "";

    public string Title => MessageType is null ? "Unreadable message" : Shorten(MessageType);

    /// <summary>What to do about the error.</summary>
    public string Advice => Fault.Split('.')[^1] switch
    {
        "UnknownMessageException" or "JsonException" or "SerializationException" =>
            "The service cannot read this message. Update the service or roll back the sender, and then replay.",
        "UnusableMessageException" => "The message itself is wrong. Correct its source, and then discard it.",
        "DeliveryLimit" => "The service crashed each time it had this message. Find the cause in its log first.",
        _ => "Fix the cause, and then replay. Replaying is safe, even twice.",
    };

    /// <summary>Turns the full name of a type into words.</summary>
    public static string Shorten(string type) => Format.Words(type.Split('.')[^1]);
}

public sealed record FailedMessageDetail(
    FailedMessage Message,
    Dictionary<string, JsonElement> Headers,
    JsonElement? Body,
    string? BodyText,
    string? FaultStack);

/// <summary>The failed messages of one queue.</summary>
public sealed record FailedQueue(string Service, string Queue, string Errors, long Messages);
