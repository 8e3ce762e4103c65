namespace Ecom.ServiceDefaults.Webhooks;

/// <summary>What a service tells by webhook. Its schema has the tables webhooks and webhook_deliveries.</summary>
public sealed record WebhookFeed
{
    /// <summary>
    /// Table of its events: position, event_id, kind, version, body (JSON) and at. No position may appear behind a
    /// greater one, so whoever adds events takes a lock until the end of the transaction.
    /// </summary>
    public required string Events { get; init; }

    /// <summary>Kinds of events that can be subscribed to.</summary>
    public required IReadOnlyList<string> Kinds { get; init; }

    /// <summary>Scope that subscribing needs.</summary>
    public required string Scope { get; init; }

    /// <summary>
    /// What else can be chosen besides kinds; null if there is nothing. The table webhooks has a column subjects then.
    /// </summary>
    public WebhookSubject? Subject { get; init; }

    /// <summary>Whether events are kept when nobody waits for them; else they go 30 days after they happened.</summary>
    public bool KeepsEvents { get; init; }

    /// <summary>Counts an attempt by its result: delivered, retry or dead.</summary>
    public required Action<string> Count { get; init; }
}

/// <summary>What events are about, for example an audience.</summary>
/// <param name="Column">The column that names it, of the events and of its own table.</param>
/// <param name="Table">The table of all that there are.</param>
public sealed record WebhookSubject(string Column, string Table);
