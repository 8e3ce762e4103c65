namespace Ecom.Rules;

/// <summary>The limits on a rule's size and cost, which keep a user's rule from slowing down payments.</summary>
public sealed record RuleLimits
{
    /// <summary>The limits that apply unless the host provides others.</summary>
    public static RuleLimits Default { get; } = new();

    /// <summary>The maximum number of characters in the text form. The default is 4,000.</summary>
    public int Characters { get; init; } = 4_000;

    /// <summary>The maximum number of nodes in the tree, including list items. The default is 500.</summary>
    public int Nodes { get; init; } = 500;

    /// <summary>
    /// The maximum nesting depth, including parentheses. The default is 32. More than 200 may overflow the stack.
    /// </summary>
    public int Depth { get; init; } = 32;

    /// <summary>The maximum total cost of all nodes. A comparison costs 1. The default is 500.</summary>
    public int Cost { get; init; } = 500;
}
