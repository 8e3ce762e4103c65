namespace Ecom.Forecasting.Storage;

/// <summary>Days on which a shop sells otherwise than usual.</summary>
internal sealed record SalesEvent
{
    /// <summary>The shop is closed and sells nothing.</summary>
    public const string Closed = "closed";

    /// <summary>What an event may be.</summary>
    public static IReadOnlyList<string> Kinds { get; } = ["holiday", Closed, "other"];

    public required string EventId { get; init; }

    /// <summary>Past events of the same name tell what it does.</summary>
    public required string Name { get; init; }

    /// <summary>One of <see cref="Kinds"/>.</summary>
    public required string Kind { get; init; }

    /// <summary>Concerns the products in it and below it; null: every one.</summary>
    public string? Category { get; init; }

    public required DateOnly FirstDay { get; init; }

    /// <summary>Last day, which still counts.</summary>
    public required DateOnly LastDay { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>Client of the key that sent it.</summary>
    public required string UpdatedBy { get; init; }
}
