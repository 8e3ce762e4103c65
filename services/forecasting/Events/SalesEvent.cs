namespace Ecom.Forecasting.Events;

/// <summary>A period in which a shop's sales differ from usual.</summary>
internal sealed record SalesEvent
{
    /// <summary>The shop is closed and sells nothing.</summary>
    public const string Closed = "closed";

    /// <summary>The supported kinds of event.</summary>
    public static IReadOnlyList<string> Kinds { get; } = ["holiday", Closed, "other"];

    public required string EventId { get; init; }

    /// <summary>The name. The event's effect is learnt from past events with the same name.</summary>
    public required string Name { get; init; }

    /// <summary>One of <see cref="Kinds"/>.</summary>
    public required string Kind { get; init; }

    /// <summary>The category that the event applies to, including subcategories, or null for all products.</summary>
    public string? Category { get; init; }

    public required DateOnly FirstDay { get; init; }

    /// <summary>Last day, inclusive.</summary>
    public required DateOnly LastDay { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The person or API key that saved the event.</summary>
    public required string UpdatedBy { get; init; }
}
