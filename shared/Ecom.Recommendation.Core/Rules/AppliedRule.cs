namespace Ecom.Recommendation.Rules;

/// <summary>The effect of a rule on a product.</summary>
internal sealed record AppliedRule
{
    /// <summary>The rule's number.</summary>
    public required long Rule { get; init; }

    /// <summary>The rule's title.</summary>
    public required string Title { get; init; }

    /// <summary>The effect: pin, boost, exclude or promote.</summary>
    public required string Effect { get; init; }
}
