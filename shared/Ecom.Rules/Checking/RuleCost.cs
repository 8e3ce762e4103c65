using Ecom.Rules.Syntax;

namespace Ecom.Rules.Checking;

/// <summary>The maximum cost of evaluating a rule, computed before it runs.</summary>
/// <param name="Nodes">The number of nodes in the expression tree.</param>
/// <param name="Depth">The maximum nesting depth.</param>
/// <param name="Cost">
/// The sum of the costs of all nodes. A node costs 1, except for literals (0), membership in items (4), membership in a
/// list (10) and functions, which have their own cost (at most 20, for <c>contains</c>).
/// </param>
public readonly record struct RuleCost(int Nodes, int Depth, int Cost)
{
    /// <summary>Computes the cost of an expression tree.</summary>
    public static RuleCost Compute(Expression expression)
    {
        ArgumentNullException.ThrowIfNull(expression);
        var own = expression switch
        {
            NumberLiteral or TextLiteral or BooleanLiteral => 0,
            Membership { List: null } => 4,
            Membership => 10,
            Call call => Function.Find(call.Function)?.Cost ?? 1,
            _ => 1,
        };
        var total = new RuleCost(1, 0, own);
        foreach (var part in GetChildren(expression))
        {
            var one = Compute(part);
            total = new RuleCost(total.Nodes + one.Nodes, Math.Max(total.Depth, one.Depth), total.Cost + one.Cost);
        }

        return total with { Depth = total.Depth + 1 };
    }

    /// <summary>Returns a diagnostic spanning the entire rule for each limit that is exceeded.</summary>
    internal IEnumerable<Diagnostic> CheckLimits(RuleLimits limits, SourceSpan span)
    {
        if (Nodes > limits.Nodes)
        {
            yield return TooExpensive(span, $"has {Nodes} parts, the limit is {limits.Nodes}");
        }

        if (Depth > limits.Depth)
        {
            yield return TooExpensive(span, $"is nested {Depth} deep, the limit is {limits.Depth}");
        }

        if (Cost > limits.Cost)
        {
            yield return TooExpensive(span, $"costs {Cost}, the limit is {limits.Cost}");
        }
    }

    /// <summary>Returns the direct children of a node.</summary>
    internal static IEnumerable<Expression> GetChildren(Expression expression) => expression switch
    {
        Negation negation => [negation.Operand],
        Inversion inversion => [inversion.Operand],
        Arithmetic arithmetic => [arithmetic.Left, arithmetic.Right],
        Comparison comparison => [comparison.Left, comparison.Right],
        Membership membership => (membership.Items ?? []).Prepend(membership.Value),
        Junction junction => junction.Operands,
        Call call => call.Arguments,
        _ => [],
    };

    private static Diagnostic TooExpensive(SourceSpan span, string detail) =>
        Diagnostic.At(span, "too-expensive", $"The rule is too expensive: it {detail}.");
}
