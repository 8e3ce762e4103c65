using System.Text.Json;

namespace Ecom.Console.Traces;

/// <summary>A trace with its spans and log records.</summary>
internal sealed record TraceResponse
{
    public required string TraceId { get; init; }

    /// <summary>The spans ordered by start time, at most 5,000.</summary>
    public required IReadOnlyList<SpanResponse> Spans { get; init; }

    /// <summary>The spans of other traces that link to this trace or are linked from it, at most 200.</summary>
    public required IReadOnlyList<SpanResponse> Linked { get; init; }

    public required IReadOnlyList<LogResponse> Logs { get; init; }
}

/// <summary>A span of a trace.</summary>
public sealed record SpanResponse
{
    public required string TraceId { get; init; }

    public required string SpanId { get; init; }

    /// <summary>The id of the parent span. Null for a root span.</summary>
    public required string? ParentId { get; init; }

    public required string Service { get; init; }

    public required string Name { get; init; }

    /// <summary>The name of the library or activity source that created the span.</summary>
    public required string Scope { get; init; }

    /// <summary>One of internal, server, client, producer, consumer or unspecified.</summary>
    public required string Kind { get; init; }

    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>The duration in milliseconds.</summary>
    public required double DurationMs { get; init; }

    /// <summary>One of unset, ok or error.</summary>
    public required string Status { get; init; }

    public required string? StatusMessage { get; init; }

    /// <summary>The span's OpenTelemetry attributes by name.</summary>
    public required JsonElement Attributes { get; init; }

    /// <summary>The span's events, as an array of {at, name, attributes}.</summary>
    public required JsonElement Events { get; init; }

    /// <summary>The span's links, as an array of {traceId, spanId}.</summary>
    public required JsonElement Links { get; init; }

    internal TimeSpan Duration => TimeSpan.FromMilliseconds(DurationMs);

    internal static SpanResponse From(SpanRecord span) => new()
    {
        TraceId = span.TraceId,
        SpanId = span.SpanId,
        ParentId = span.ParentId,
        Service = span.Service,
        Name = span.Name,
        Scope = span.Scope,
        Kind = JsonNamingPolicy.CamelCase.ConvertName(span.Kind.ToString()),
        StartedAt = span.StartedAt,
        DurationMs = span.DurationUs / 1_000.0,
        Status = JsonNamingPolicy.CamelCase.ConvertName(span.Status.ToString()),
        StatusMessage = span.StatusMessage,
        Attributes = JsonElement.Parse(span.Attributes),
        Events = JsonElement.Parse(span.Events ?? "[]"),
        Links = JsonElement.Parse(span.Links ?? "[]"),
    };
}

/// <summary>A log record of a trace.</summary>
internal sealed record LogResponse
{
    public required string? SpanId { get; init; }

    public required string Service { get; init; }

    /// <summary>The OTLP severity number: 13 and above is a warning, 17 an error, and 21 fatal.</summary>
    public required int Severity { get; init; }

    public required DateTimeOffset LoggedAt { get; init; }

    /// <summary>The log message.</summary>
    public required string Body { get; init; }

    /// <summary>The record's OpenTelemetry attributes by name.</summary>
    public required JsonElement Attributes { get; init; }

    public static LogResponse From(LogRecord log) => new()
    {
        SpanId = log.SpanId,
        Service = log.Service,
        Severity = log.Severity,
        LoggedAt = log.LoggedAt,
        Body = log.Body,
        Attributes = JsonElement.Parse(log.Attributes),
    };
}

/// <summary>The traces that match a search.</summary>
internal sealed record TraceListResponse
{
    public required IReadOnlyList<TraceSummaryResponse> Traces { get; init; }
}

/// <summary>The summary of a trace.</summary>
public sealed record TraceSummaryResponse
{
    public required string TraceId { get; init; }

    /// <summary>True if the trace was found only through a link from a matching span.</summary>
    public required bool ByLink { get; init; }

    /// <summary>The name of the root span, or of the earliest stored span if the root is missing.</summary>
    public required string Name { get; init; }

    /// <summary>The service of the root span.</summary>
    public required string Service { get; init; }

    /// <summary>All services that took part.</summary>
    public required string[] Services { get; init; }

    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>The duration in milliseconds.</summary>
    public required double DurationMs { get; init; }

    /// <summary>The number of spans.</summary>
    public required int Spans { get; init; }

    /// <summary>The number of failed spans.</summary>
    public required int Errors { get; init; }
}
