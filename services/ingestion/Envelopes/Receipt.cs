namespace Ecom.Ingestion.Envelopes;

/// <summary>How an event came in: what the request says about every event in it.</summary>
/// <param name="Client">The key's client: with the message id it names the event.</param>
/// <param name="ReceivedAt">Time of receipt, UTC, whole microseconds.</param>
/// <param name="SentAt">The batch's time of sending, for events that state none.</param>
/// <param name="TraceParent">W3C trace context of the request; null if it is not sampled.</param>
/// <param name="Context">The batch's context, which each of its events shares; null if it states none.</param>
internal sealed record Receipt(
    string Client,
    DateTimeOffset ReceivedAt,
    DateTimeOffset? SentAt = null,
    string? TraceParent = null,
    BatchContext? Context = null)
{
    /// <summary>The key is in a page or an app, so anybody may have sent this.</summary>
    public bool IsPublic { get; init; }

    /// <summary>The browser that the request names, for events that name nobody; null if it names none.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>What the request says of all its events and is not kept; the verdict of each names it.</summary>
    public IReadOnlyList<Rejection> LeftOut { get; init; } = [];
}
