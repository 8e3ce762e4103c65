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
}
