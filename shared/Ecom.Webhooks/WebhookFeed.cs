namespace Ecom.Webhooks;

/// <summary>
/// Describes the events that a service sends by webhook. The service's schema must have the tables webhooks and
/// webhook_deliveries.
/// </summary>
public sealed record WebhookFeed
{
    /// <summary>
    /// The event table, with the columns position, event_id, kind, version, body (JSON) and at. Positions must become
    /// visible in order, so writers hold a lock until their transaction ends.
    /// </summary>
    public required string Events { get; init; }

    /// <summary>Kinds of events that can be subscribed to.</summary>
    public required IReadOnlyList<string> Kinds { get; init; }

    /// <summary>The scope required to subscribe.</summary>
    public required string Scope { get; init; }

    /// <summary>
    /// An additional filter besides kinds, or null if there is none. If it is set, the table webhooks must have a
    /// column subjects.
    /// </summary>
    public WebhookSubject? Subject { get; init; }

    /// <summary>
    /// Whether events are retained indefinitely. Otherwise events without deliveries are deleted after 30 days.
    /// </summary>
    public bool KeepsEvents { get; init; }

    /// <summary>Counts an attempt by its result: delivered, retry or dead.</summary>
    public required Action<string> Count { get; init; }
}

/// <summary>The kind of entity that events are about, for example an audience.</summary>
/// <param name="Column">The column with its id, in both the event table and its own table.</param>
/// <param name="Table">The table that lists these entities.</param>
public sealed record WebhookSubject(string Column, string Table);
