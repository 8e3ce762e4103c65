namespace Ecom.Messaging.Failures;

/// <summary>A row of table parked_messages.</summary>
internal sealed record ParkedMessage
{
    public const string Parked = "parked";
    public const string Replayed = "replayed";
    public const string Discarded = "discarded";

    /// <summary>The order in which messages were parked, or 0 before the row is stored.</summary>
    public long Position { get; init; }

    public required Guid Id { get; init; }

    /// <summary>The consumer's queue.</summary>
    public required string Queue { get; init; }

    public required string MessageKey { get; init; }

    public required string? MessageId { get; init; }

    public required string? CorrelationId { get; init; }

    /// <summary>The full name of the message type, or null if the body does not contain it.</summary>
    public required string? MessageType { get; init; }

    public required string? ContentType { get; init; }

    /// <summary>The sender's headers, a JSON object.</summary>
    public required string Headers { get; init; }

    public required byte[] Body { get; init; }

    /// <summary>Full name of the exception.</summary>
    public required string FaultType { get; init; }

    public required string FaultMessage { get; init; }

    /// <summary>The start of the stack trace, or null if no exception was seen.</summary>
    public required string? FaultStack { get; init; }

    /// <summary>The number of deliveries to the consumer, excluding in-memory retries.</summary>
    public required int Attempts { get; init; }

    public required DateTimeOffset FirstFailedAt { get; init; }

    public required DateTimeOffset LastFailedAt { get; init; }

    /// <summary>Trace that the message belongs to; null if it carries none.</summary>
    public required string? TraceId { get; init; }

    /// <summary>"parked", "replayed" or "discarded".</summary>
    public string State { get; init; } = Parked;

    public DateTimeOffset? HandledAt { get; init; }

    /// <summary>Client whose key replayed or discarded it.</summary>
    public string? HandledBy { get; init; }

    public string? HandledReason { get; init; }
}

/// <summary>Selects parked messages. A field that is null matches all messages.</summary>
/// <param name="Queue">Name of the consumer's queue.</param>
/// <param name="Type">The full or short name of the message type, for example "OrderPlaced".</param>
/// <param name="State">"parked", "replayed" or "discarded".</param>
internal sealed record ParkedFilter(string? Queue, string? Type, string? State);
