namespace Ecom.Api.Ingestion;

/// <summary>The total counts of everything received.</summary>
public sealed record Summary
{
    /// <summary>The number of accepted events.</summary>
    public required long Accepted { get; init; }

    public required IReadOnlyDictionary<string, long> AcceptedByKind { get; init; }

    /// <summary>The number of events that had been received before.</summary>
    public required long Duplicates { get; init; }

    public required IReadOnlyDictionary<string, long> DuplicatesByKind { get; init; }

    /// <summary>The number of accepted custom events by name.</summary>
    public required IReadOnlyDictionary<string, long> CustomEvents { get; init; }

    /// <summary>The number of invalid events.</summary>
    public required long Rejected { get; init; }

    public required IReadOnlyDictionary<string, long> RejectedByReason { get; init; }

    public required LineSummary Lines { get; init; }

    public required OutboxSummary Outbox { get; init; }
}

/// <summary>Counts of order and refund lines. The three counts add up to the number of lines sent.</summary>
public sealed record LineSummary
{
    /// <summary>The number of accepted lines.</summary>
    public required long Accepted { get; init; }

    /// <summary>The number of lines that had been received before.</summary>
    public required long Duplicates { get; init; }

    /// <summary>The number of invalid lines.</summary>
    public required long Rejected { get; init; }

    public required IReadOnlyDictionary<string, long> RejectedByReason { get; init; }
}

/// <summary>The messages waiting to be published.</summary>
public sealed record OutboxSummary
{
    /// <summary>The number of waiting messages.</summary>
    public required long Rows { get; init; }

    /// <summary>The age of the oldest waiting message, in seconds.</summary>
    public required double OldestSeconds { get; init; }
}

/// <summary>A summary of an accepted event.</summary>
public sealed record RecentEvent
{
    public required Guid EventId { get; init; }

    public required string Kind { get; init; }

    public required string? Subject { get; init; }

    /// <summary>The client name of the API key that sent it.</summary>
    public required string Client { get; init; }

    public required string? CustomerId { get; init; }

    public required string? AnonymousId { get; init; }

    public required DateTimeOffset OccurredAt { get; init; }

    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>Whether it is imported history.</summary>
    public required bool Backfill { get; init; }

    /// <summary>The W3C trace context of the request.</summary>
    public required string? TraceParent { get; init; }
}
