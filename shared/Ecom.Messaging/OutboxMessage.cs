namespace Ecom.Messaging;

/// <summary>A message that is to be published once the transaction that holds it commits.</summary>
/// <param name="MessageId">The id on the bus, which is the same on every redelivery.</param>
/// <param name="Type">A record of Ecom.Contracts.</param>
/// <param name="Json">The message as UTF-8 JSON, as <see cref="Outbox.Serialize"/> writes it.</param>
/// <param name="TraceParent">The trace to publish the message in. If null, no trace is started.</param>
public sealed record OutboxMessage(Guid MessageId, Type Type, byte[] Json, string? TraceParent = null)
{
    /// <summary>Creates an outbox message by serializing a message object.</summary>
    /// <param name="messageId">Its id on the bus.</param>
    /// <param name="message">A record of Ecom.Contracts.</param>
    /// <param name="traceParent">The trace to publish the message in. If null, no trace is started.</param>
    public OutboxMessage(Guid messageId, object message, string? traceParent = null)
        : this(messageId, message.GetType(), Outbox.Serialize(message), traceParent)
    {
    }

    /// <summary>Whether it is part of an import or a feed, so that all other messages may overtake it.</summary>
    public bool IsBulk { get; init; }
}
