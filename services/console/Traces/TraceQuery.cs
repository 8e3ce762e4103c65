namespace Ecom.Console.Traces;

/// <summary>
/// The filter for searching traces. Null properties are ignored. All others except Id must match the same span.
/// </summary>
internal sealed record TraceQuery
{
    public const int MaxLimit = 200;

    /// <summary>The id of the trace, or a business id of any kind on any of its spans.</summary>
    public string? Id { get; init; }

    /// <summary>Whether the span must have failed.</summary>
    public bool Failed { get; init; }

    /// <summary>The minimum duration of the span in microseconds.</summary>
    public long? MinDurationUs { get; init; }

    public string? OrderId { get; init; }

    public string? CustomerId { get; init; }

    /// <summary>The service.name, such as "ecom-fraud".</summary>
    public string? Service { get; init; }

    /// <summary>The earliest start time of the span, inclusive.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>The latest start time of the span, exclusive.</summary>
    public DateTimeOffset? To { get; init; }

    /// <summary>The maximum number of traces, from 1 to 200.</summary>
    public required int Limit { get; init; }

    /// <summary>Treats an empty form or query string field as absent.</summary>
    public static string? NullIfEmpty(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();
}

/// <summary>The summary of a trace in search results.</summary>
internal sealed record TraceSummary
{
    public required string TraceId { get; init; }

    /// <summary>True if the trace was found only through a link from a matching span.</summary>
    public required bool ByLink { get; init; }

    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>The time from the first start to the last end, in microseconds.</summary>
    public required long DurationUs { get; init; }

    public required int SpanCount { get; init; }

    public required int ErrorCount { get; init; }

    public required string[] Services { get; init; }

    /// <summary>The name of the root span, or of the earliest stored span if the root is missing.</summary>
    public required string RootName { get; init; }

    public required string RootService { get; init; }
}
