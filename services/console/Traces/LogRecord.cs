namespace Ecom.Console.Traces;

/// <summary>A log record of severity warning or above that belongs to a trace.</summary>
internal sealed record LogRecord
{
    public required string TraceId { get; init; }

    public string? SpanId { get; init; }

    public required string Service { get; init; }

    /// <summary>The OTLP severity number: 13 and above is a warning, 17 an error, and 21 fatal.</summary>
    public required short Severity { get; init; }

    public required DateTimeOffset LoggedAt { get; init; }

    /// <summary>The message, with personal data masked.</summary>
    public required string Body { get; init; }

    /// <summary>The attributes as a JSON object.</summary>
    public required string Attributes { get; init; }
}
