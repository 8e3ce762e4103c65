using Ecom.Contracts.Payments;
using Ecom.Messaging;

namespace Ecom.Fraud.Imports;

/// <summary>A queued message of an imported history.</summary>
internal sealed record ImportedMessage
{
    /// <summary>The position in the order of arrival, or 0 before the message is stored.</summary>
    public long Position { get; init; }

    /// <summary>The time of the earliest unprocessed event, in Unix milliseconds.</summary>
    public long AtMs { get; init; }

    /// <summary>The id used for deduplication.</summary>
    public required Guid MessageId { get; init; }

    /// <summary>The queue that delivered the message.</summary>
    public required string Queue { get; init; }

    /// <summary>The full name of the message type.</summary>
    public required string Type { get; init; }

    /// <summary>The message as UTF-8 JSON.</summary>
    public required byte[] Body { get; init; }

    /// <summary>The message type that <see cref="Type"/> names.</summary>
    public Type Contract => typeof(PaymentAttempted).Assembly.GetType(Type, throwOnError: true)!;

    /// <summary>Deserializes the message body.</summary>
    public object Read() => Outbox.Deserialize(Body, Contract);
}
