namespace Ecom.Api.Recommendation;

/// <summary>Your list in the visitor's order.</summary>
public sealed record RankingResponse
{
    /// <summary>Send it with later events as properties.recommendation_id to attribute clicks and orders.</summary>
    public required string RecommendationId { get; init; }

    /// <summary>The name under which the results are reported.</summary>
    public required string Placement { get; init; }

    /// <summary>Whether the visitor's taste was used. Otherwise, popularity takes its place.</summary>
    public required bool Personalised { get; init; }

    /// <summary>Every id of the request, once.</summary>
    public required IReadOnlyList<RankedItem> Items { get; init; }

    /// <summary>The ids that the request had more than once. It is absent if there are none.</summary>
    public IReadOnlyList<string>? Duplicates { get; init; }

    /// <summary>The model that scored the products, or null until a model has been promoted.</summary>
    public required ModelInfo? Model { get; init; }

    /// <summary>True if the visitor is in the control group, and absent otherwise.</summary>
    public bool? ControlGroup { get; init; }

    /// <summary>Whether the order may be less personal than usual.</summary>
    public required bool Degraded { get; init; }

    /// <summary>Why the response is degraded: redis_away, lists_lost or no_model. It is absent otherwise.</summary>
    public string? DegradedBecause { get; init; }

    /// <summary>The fields and values of the request that had no effect, if any.</summary>
    public IReadOnlyList<string>? Ignored { get; init; }
}

/// <summary>One product of a ranking.</summary>
public sealed record RankedItem : ListedProduct
{
    /// <summary>The position in the request, starting at 1.</summary>
    public required int OriginalPosition { get; init; }

    /// <summary>
    /// Why it was not ranked: unknown, unavailable, hidden (by the visitor) or same_group (as an earlier product). It
    /// is absent otherwise.
    /// </summary>
    public string? Unranked { get; init; }
}
