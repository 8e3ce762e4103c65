namespace Ecom.Api.Recommendation;

/// <summary>Explains how each stage of a recommendation treated one product.</summary>
public sealed record Explanation
{
    /// <summary>The product. If the request named a parent, this is the variant that represents it.</summary>
    public required string ProductId { get; init; }

    /// <summary>The id of the variant's parent, or null for a product without variants.</summary>
    public string? Group { get; init; }

    /// <summary>The name of that parent.</summary>
    public string? GroupName { get; init; }

    public required string Placement { get; init; }

    /// <summary>The experiment that the visitor takes part in, or null.</summary>
    public string? Experiment { get; init; }

    /// <summary>The arm whose settings apply, or null outside experiments.</summary>
    public string? Arm { get; init; }

    /// <summary>The visitor's segment, or null if it is unknown or has no popular products.</summary>
    public string? Segment { get; init; }

    /// <summary>The position in the response, starting at 1, or null if the product is not shown.</summary>
    public int? Position { get; init; }

    /// <summary>The variant of the same group that is shown instead, or null if there is none.</summary>
    public string? ShownVariant { get; init; }

    /// <summary>
    /// Why the product is not shown: an exclusion (see <see cref="Exclusion"/>), not_listed (none of the placement's
    /// lists contains it), not_reached (enough other candidates came first), rule (a rule excludes it), other_variant
    /// (see <see cref="ShownVariant"/>), outranked or control_group. It is null if the product is shown.
    /// </summary>
    public string? NotShownBecause { get; init; }

    /// <summary>The placement's lists that contain the product, in the order in which they fill the response.</summary>
    public required IReadOnlyList<SourceList> Lists { get; init; }

    /// <summary>
    /// Why the product is excluded regardless of its lists: not_sold, unlisted, anchor, bought, hidden, in_cart,
    /// asked_out, shown_before, filtered (allowed again if the filter is relaxed) or seen (allowed again if nothing
    /// else is left). It is null if the product is not excluded.
    /// </summary>
    public string? Exclusion { get; init; }

    /// <summary>How the product was ranked, or null if it was not a candidate.</summary>
    public ExplainedRank? Ranking { get; init; }

    /// <summary>The rules that apply to the product, highest priority first.</summary>
    public required IReadOnlyList<AppliedRule> Rules { get; init; }

    /// <summary>The version of the served model, or null if there is none yet.</summary>
    public int? ModelVersion { get; init; }

    /// <summary>The parts of the request that had no effect.</summary>
    public required IReadOnlyList<string> Ignored { get; init; }

    /// <summary>Whether Redis is unavailable, so that only cached visitor data is used.</summary>
    public required bool Degraded { get; init; }
}

/// <summary>A list that contains the product.</summary>
public sealed record SourceList
{
    public required string List { get; init; }

    /// <summary>The position in the list, starting at 1.</summary>
    public required int Rank { get; init; }

    /// <summary>The number of products in the list.</summary>
    public required int Length { get; init; }

    /// <summary>The score, comparable only within the list, or null if the list has no scores.</summary>
    public float? Score { get; init; }

    public required Reason Reason { get; init; }
}

/// <summary>The values that a candidate was ranked by.</summary>
public sealed record ExplainedRank
{
    /// <summary>The list that the candidate came from.</summary>
    public required string List { get; init; }

    /// <summary>The total number of candidates.</summary>
    public required int Candidates { get; init; }

    /// <summary>An integer for the list (earlier lists are higher) plus a fraction for the position in it.</summary>
    public required float Relevance { get; init; }

    /// <summary>
    /// Whether it is one of the most popular products. With diversity, each such product demotes the following ones.
    /// </summary>
    public required bool IsPopular { get; init; }

    /// <summary>
    /// The similarity to the closest product ranked before it, from 0 to 1. With diversity, it demotes the product.
    /// </summary>
    public required float Likeness { get; init; }

    /// <summary>
    /// How recently the product was shown to the visitor, from 0 to 1. With rotation, it demotes the product.
    /// </summary>
    public required float ShownLately { get; init; }

    /// <summary>The share of its score that poor ratings cost it, from 0 to 1. The relevance includes it.</summary>
    public float RatingPenalty { get; init; }

    /// <summary>
    /// The position before rules were applied, starting at 1, or null if it is beyond the range that rules consider.
    /// </summary>
    public int? BeforeRules { get; init; }
}

/// <summary>The reason why a product is shown, as display text and as a machine-readable code.</summary>
public sealed record Reason
{
    /// <summary>Stable code, for example "because_you_bought".</summary>
    public required string Code { get; init; }

    /// <summary>The text to show, in the requested language.</summary>
    public required string Text { get; init; }

    /// <summary>The product that the reason refers to, if any.</summary>
    public string? ProductId { get; init; }

    /// <summary>The name of that product, in the requested language.</summary>
    public string? ProductName { get; init; }

    /// <summary>What the visitor did beyond viewing, if the code is "seen": rated, carted or wished.</summary>
    public string? Action { get; init; }

    /// <summary>True if the code is goes_with and both products have the same category.</summary>
    public bool? Substitute { get; init; }

    /// <summary>The visitor's segment. It is present only if the code is "popular_in_segment".</summary>
    public string? Segment { get; init; }

    /// <summary>
    /// The number of baskets with both products. It is present only if the code is "bought_together".
    /// </summary>
    public int? Together { get; init; }

    /// <summary>The number of baskets with the product that the reason refers to.</summary>
    public int? Of { get; init; }
}
