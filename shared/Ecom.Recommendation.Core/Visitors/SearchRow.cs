namespace Ecom.Recommendation.Visitors;

/// <summary>A search or a view of a category, in the table <c>visitor_searches</c>.</summary>
internal sealed record SearchRow
{
    public required string Visitor { get; init; }

    /// <summary>The query, or the path of the category.</summary>
    public required string Text { get; init; }

    public required bool IsCategory { get; init; }

    public required DateTimeOffset At { get; init; }
}
