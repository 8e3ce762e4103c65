namespace Ecom.Console.Live;

/// <summary>
/// The data of the Live page, from one poll of all sources. A part is null if its source did not respond.
/// </summary>
internal sealed record LiveSnapshot
{
    public static LiveSnapshot Empty { get; } = new()
    {
        TakenAt = null,
        Services = [],
        History = [],
    };

    /// <summary>Null before the first poll.</summary>
    public required DateTimeOffset? TakenAt { get; init; }

    /// <summary>All services, in the order of the data flow.</summary>
    public required IReadOnlyList<ServiceState> Services { get; init; }

    /// <summary>The rates of the last few minutes, oldest first.</summary>
    public required IReadOnlyList<RateSample> History { get; init; }

    public IngestionTotals? Totals { get; init; }

    /// <summary>The latest events, newest first.</summary>
    public IReadOnlyList<RecentEvent>? Recent { get; init; }

    /// <summary>The reasons for rejected events, most frequent first.</summary>
    public IReadOnlyList<RejectReason>? Rejects { get; init; }
}

/// <summary>The readiness of one service, as reported by its <c>/health/ready</c> endpoint.</summary>
internal sealed record ServiceState
{
    /// <summary>The service name in kebab case, such as "feature-store".</summary>
    public required string Name { get; init; }

    public required Readiness Readiness { get; init; }

    public required IReadOnlyList<CheckState> Checks { get; init; }

    public required IReadOnlyList<QueueState> Queues { get; init; }

    /// <summary>Null for a service without an outbox.</summary>
    public OutboxState? Outbox { get; init; }

    public double? LatencyMs { get; init; }
}

internal enum Readiness
{
    /// <summary>The service's address is not configured.</summary>
    Unknown,

    /// <summary>The service does not respond.</summary>
    Away,

    /// <summary>The service responds but reports that it is not ready.</summary>
    Unready,

    Ready,
}

internal sealed record CheckState
{
    public required string Name { get; init; }

    /// <summary>Healthy, Degraded or Unhealthy.</summary>
    public required string Status { get; init; }

    public string? Description { get; init; }
}

internal sealed record QueueState
{
    public required string Service { get; init; }

    public required string Name { get; init; }

    /// <summary>The number of messages that are waiting or being processed.</summary>
    public required long Messages { get; init; }

    /// <summary>The number of consumers, or null for a queue in which messages only wait to be retried.</summary>
    public required long? Consumers { get; init; }

    /// <summary>The number of messages that failed permanently and are parked for an operator.</summary>
    public required long Errors { get; init; }
}

internal sealed record OutboxState
{
    public required long Rows { get; init; }

    public required double OldestSeconds { get; init; }
}

/// <summary>The ingestion totals since the system was set up.</summary>
internal sealed record IngestionTotals
{
    public required long Accepted { get; init; }

    public required long Duplicates { get; init; }

    public required long Rejected { get; init; }

    /// <summary>
    /// The number of messages that ingestion has published since it started. Null if its metrics cannot be read.
    /// </summary>
    public long? Published { get; init; }
}

/// <summary>The events accepted and messages published per second, averaged since the previous sample.</summary>
internal sealed record RateSample
{
    public required DateTimeOffset At { get; init; }

    /// <summary>Null if ingestion did not respond.</summary>
    public double? EventsIn { get; init; }

    public double? MessagesOut { get; init; }
}

/// <summary>An event as reported by ingestion, with personal data masked.</summary>
internal sealed record RecentEvent
{
    public required DateTimeOffset ReceivedAt { get; init; }

    public DateTimeOffset? OccurredAt { get; init; }

    public required string Kind { get; init; }

    /// <summary>The product, order or payment that the event refers to.</summary>
    public string? Subject { get; init; }

    /// <summary>The masked customer or anonymous id.</summary>
    public string? Customer { get; init; }

    public string? Client { get; init; }

    public bool Backfill { get; init; }

    public string? TraceId { get; init; }
}

internal sealed record RejectReason
{
    public required string Reason { get; init; }

    public required long Count { get; init; }
}
