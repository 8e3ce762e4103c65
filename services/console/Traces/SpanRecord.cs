namespace Ecom.Console.Traces;

/// <summary>
/// A finished span as it is stored. JSON columns contain JSON text, and personal data is already masked.
/// </summary>
internal sealed record SpanRecord
{
    /// <summary>32 lower-case hexadecimal digits.</summary>
    public required string TraceId { get; init; }

    /// <summary>16 lower-case hexadecimal digits.</summary>
    public required string SpanId { get; init; }

    /// <summary>Null for the root of a trace.</summary>
    public string? ParentId { get; init; }

    /// <summary>The service.name of the process, such as "ecom-ingestion".</summary>
    public required string Service { get; init; }

    /// <summary>The name of the instrumentation scope that created the span.</summary>
    public required string Scope { get; init; }

    public required string Name { get; init; }

    public required SpanKind Kind { get; init; }

    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>The duration in microseconds. It is 0 if the clock went backwards.</summary>
    public required long DurationUs { get; init; }

    public required SpanStatus Status { get; init; }

    public string? StatusMessage { get; init; }

    /// <summary>The attributes as a JSON object.</summary>
    public required string Attributes { get; init; }

    /// <summary>A JSON array of {at, name, attributes}, or null if there are no events.</summary>
    public string? Events { get; init; }

    /// <summary>A JSON array of {traceId, spanId}, or null if there are no links.</summary>
    public string? Links { get; init; }

    /// <summary>The references by which the span can be found, such as "order:…" and "customer:…".</summary>
    public string[] Refs { get; init; } = [];
}

/// <summary>The span kinds, with their OTLP numbers.</summary>
internal enum SpanKind : short
{
    Unspecified = 0,
    Internal = 1,
    Server = 2,
    Client = 3,
    Producer = 4,
    Consumer = 5,
}

/// <summary>The span statuses, with their OTLP numbers.</summary>
internal enum SpanStatus : short
{
    Unset = 0,
    Ok = 1,
    Error = 2,
}
