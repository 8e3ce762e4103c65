namespace Ecom.Ingestion.Envelopes;

/// <summary>The details of a request that apply to every event in it.</summary>
/// <param name="Client">The key's client. Together with the message id, it identifies the event.</param>
/// <param name="ReceivedAt">The time of receipt in UTC, truncated to microseconds.</param>
/// <param name="SentAt">The batch's time of sending, for events without their own.</param>
/// <param name="TraceParent">W3C trace context of the request; null if it is not sampled.</param>
/// <param name="Context">The context shared by the batch's events, or null if there is none.</param>
internal sealed record Receipt(
    string Client,
    DateTimeOffset ReceivedAt,
    DateTimeOffset? SentAt = null,
    string? TraceParent = null,
    BatchContext? Context = null)
{
    /// <summary>The import that the events come from, or null.</summary>
    public Guid? ImportId { get; init; }

    /// <summary>Whether the key is embedded in a page or app, so that anyone may have sent the request.</summary>
    public bool IsPublic { get; init; }

    /// <summary>The request's browser id, used for events without any id. Null if there is none.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>
    /// Request-level fields that are not stored. They are reported as ignored in each event's result.
    /// </summary>
    public IReadOnlyList<Rejection> Ignored { get; init; } = [];
}
