using Ecom.Api.Messaging;
using Ecom.Console.Api;

namespace Ecom.Console.FailedMessages;

/// <summary>Describes the messages that services could not handle.</summary>
internal static class FailedMessage
{
    /// <summary>The services that use the message bus.</summary>
    public static IEnumerable<string> Services => ServiceApi.Services.Where(service => service != "console");

    /// <summary>Turns the full name of a type into words.</summary>
    public static string Shorten(string type) => Format.Words(type.Split('.')[^1]);

    extension(ErrorItem message)
    {
        public string Title => message.MessageType is null ? "Unreadable message" : Shorten(message.MessageType);

        /// <summary>What to do about the error.</summary>
        public string Advice => message.Fault.Split('.')[^1] switch
        {
            "UnknownMessageException" or "JsonException" or "SerializationException" =>
                "The service cannot read this message. Update the service or roll back the sender, and then replay.",
            "UnusableMessageException" => "The message itself is wrong. Correct its source, and then discard it.",
            "DeliveryLimit" => "The service crashed each time it had this message. Find the cause in its log first.",
            _ => "Fix the cause, and then replay. Replaying is safe, even twice.",
        };
    }
}

/// <summary>The failed messages of one queue.</summary>
public sealed record FailedQueue(string Service, string Queue, string Errors, long Messages);
