using System.Diagnostics.CodeAnalysis;
using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;
using Ecom.Rules.Syntax;

namespace Ecom.Rules;

/// <summary>Parses, checks and compiles rules over the features of one host.</summary>
/// <remarks>
/// User input never causes an exception: errors are returned as diagnostics with positions. A rule can run no code
/// other than the built-in functions. docs/reference/rules.md describes the types and missing values.
/// </remarks>
/// <param name="schema">The features that rules can use.</param>
/// <param name="limits">The limits on a rule's size and cost. The default is <see cref="RuleLimits.Default"/>.</param>
public sealed class RuleLanguage(FeatureSchema schema, RuleLimits? limits = null)
{
    private readonly RuleLimits _limits = limits ?? RuleLimits.Default;

    /// <summary>The features that rules can use.</summary>
    public FeatureSchema Schema => schema;

    /// <summary>Parses, checks and compiles a rule.</summary>
    /// <param name="text">The rule.</param>
    /// <param name="rule">The compiled rule, or null if it is invalid.</param>
    /// <param name="diagnostics">The errors in source order. Empty if there are none.</param>
    public bool TryCompile(
        string text, [NotNullWhen(true)] out CompiledRule? rule, out IReadOnlyList<Diagnostic> diagnostics) =>
        TryCompile(text, RuleType.Boolean, out rule, out diagnostics);

    /// <summary>Parses, checks and compiles a numeric expression for <see cref="CompiledRule.Compute"/>.</summary>
    /// <param name="text">The expression.</param>
    /// <param name="number">The compiled expression, or null if it is invalid.</param>
    /// <param name="diagnostics">The errors in source order. Empty if there are none.</param>
    public bool TryCompileNumber(
        string text, [NotNullWhen(true)] out CompiledRule? number, out IReadOnlyList<Diagnostic> diagnostics) =>
        TryCompile(text, RuleType.Number, out number, out diagnostics);

    private bool TryCompile(
        string text, RuleType type, out CompiledRule? rule, out IReadOnlyList<Diagnostic> diagnostics)
    {
        rule = null;
        if (!Parser.TryParse(text, _limits, out var expression, out var error))
        {
            diagnostics = [error];
            return false;
        }

        var cost = RuleCost.Compute(expression);
        diagnostics = [.. cost.CheckLimits(_limits, expression.Span)];
        if (diagnostics.Count > 0)
        {
            return false;
        }

        var checker = new TypeChecker(schema);
        checker.CheckRule(expression, type);
        diagnostics = checker.Errors;
        rule = diagnostics.Count == 0 ? new CompiledRule(expression, schema, checker.Types, cost) : null;
        return rule is not null;
    }
}
