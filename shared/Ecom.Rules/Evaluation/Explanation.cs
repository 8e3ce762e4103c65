using Ecom.Rules.Syntax;

namespace Ecom.Rules.Evaluation;

/// <summary>An explanation of why a rule does or does not match.</summary>
public sealed record Explanation
{
    /// <summary>Whether the rule matches.</summary>
    public required bool Holds { get; init; }

    /// <summary>
    /// The conditions that <c>and</c>, <c>or</c> and <c>not</c> combine, in source order. Each is evaluated separately,
    /// without short-circuiting.
    /// </summary>
    public required IReadOnlyList<ExplainedCondition> Conditions { get; init; }
}

/// <summary>The result of evaluating one condition of a rule.</summary>
public sealed record ExplainedCondition
{
    /// <summary>The condition as text.</summary>
    public required string Text { get; init; }

    /// <summary>The position of the condition in the rule.</summary>
    public required SourceSpan Span { get; init; }

    /// <summary>Whether the condition is true.</summary>
    public required bool Holds { get; init; }

    /// <summary>The left side of a numeric comparison. Null for other conditions or if the value is missing.</summary>
    public required double? Value { get; init; }

    /// <summary>The right side of a numeric comparison. Null for other conditions or if the value is missing.</summary>
    public required double? Threshold { get; init; }

    /// <summary>The distinct features that the condition uses, in source order.</summary>
    public required IReadOnlyList<ExplainedFeature> Features { get; init; }
}

/// <summary>A feature's value.</summary>
public sealed record ExplainedFeature
{
    /// <summary>The feature name.</summary>
    public required string Name { get; init; }

    /// <summary>The value of a numeric feature, or 1 or 0 for a boolean. Null if it is missing.</summary>
    public required double? Number { get; init; }

    /// <summary>The value of a text feature. Null if it is missing.</summary>
    public required string? Text { get; init; }
}
