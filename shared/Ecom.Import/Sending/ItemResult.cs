namespace Ecom.Import.Sending;

/// <summary>Ingestion's result for one event or product.</summary>
public sealed record ItemResult
{
    public const string Accepted = "accepted";
    public const string Duplicate = "duplicate";
    public const string Rejected = "rejected";

    /// <summary>"accepted", "duplicate" or "rejected".</summary>
    public required string Status { get; init; }

    /// <summary>The reason why the entire item was rejected; null otherwise.</summary>
    public string? Reason { get; init; }

    /// <summary>An optional hint for correcting it.</summary>
    public string? Detail { get; init; }

    /// <summary>The rejected lines, including those of an event that was rejected entirely.</summary>
    public IReadOnlyList<RejectedLine> RejectedLines { get; init; } = [];
}

/// <summary>A rejected order line.</summary>
public sealed record RejectedLine
{
    public required string Reason { get; init; }

    /// <summary>The JSON path in the event, such as <c>$.properties.products[3]</c> or one of its fields.</summary>
    public string? Path { get; init; }
}
