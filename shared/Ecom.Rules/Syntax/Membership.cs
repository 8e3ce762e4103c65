namespace Ecom.Rules.Syntax;

/// <summary>An <c>in</c> or <c>not in</c> test. Both are false if the value is missing.</summary>
/// <param name="value">The value to look up.</param>
/// <param name="items">The literals to search, or null if a list is named.</param>
/// <param name="list">The name of the host's list to search, or null if literals are given.</param>
/// <param name="isNegated">Whether the operator is <c>not in</c>.</param>
public sealed class Membership(Expression value, IReadOnlyList<Expression>? items, string? list, bool isNegated)
    : Expression
{
    /// <summary>The value to look up.</summary>
    public Expression Value => value;

    /// <summary>One or more literals, or null if a list is named.</summary>
    public IReadOnlyList<Expression>? Items => items;

    /// <summary>The name of one of the host's lists, or null if literals are given.</summary>
    public string? List => list;

    /// <summary>Whether the operator is <c>not in</c>.</summary>
    public bool IsNegated => isNegated;
}
