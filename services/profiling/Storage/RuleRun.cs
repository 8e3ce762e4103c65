namespace Ecom.Profiling.Storage;

/// <summary>One pass of mining.</summary>
internal sealed record RuleRun
{
    /// <summary>The sequence number of the run.</summary>
    public required long RunId { get; init; }

    /// <summary>queued or succeeded.</summary>
    public required string State { get; init; }

    /// <summary>The number of baskets analysed.</summary>
    public required int Baskets { get; init; }

    /// <summary>The number of rules found.</summary>
    public required int Rules { get; init; }

    /// <summary>True when the support that was set gave too many rules, and a greater one was taken.</summary>
    public required bool LimitReached { get; init; }

    /// <summary>Baskets that products had to be in together for an exact rule; 0 in runs of older versions.</summary>
    public int MinimumBaskets { get; init; }

    public required DateTimeOffset RequestedAt { get; init; }

    public DateTimeOffset? FinishedAt { get; init; }
}
