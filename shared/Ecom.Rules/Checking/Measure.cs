using Ecom.Rules.Syntax;

namespace Ecom.Rules.Checking;

/// <summary>
/// A feature with a text argument, such as <c>interest("Mugs")</c>. When a rule uses one, the host adds it to the
/// schema under exactly that text.
/// </summary>
/// <param name="Name">The name of the measure, such as "interest".</param>
/// <param name="Argument">The argument, such as "Mugs".</param>
public sealed record Measure(string Name, string Argument)
{
    /// <summary>The feature name in the schema.</summary>
    public string Feature => ExpressionText.Write(new Call(Name, [new TextLiteral(Argument)]));

    /// <summary>Returns the distinct measures that a rule uses, or none if it cannot be parsed.</summary>
    public static IReadOnlyList<Measure> FindAll(string text) =>
        Parser.TryParse(text, RuleLimits.Default, out var expression, out _)
            ? [.. Flatten(expression).Select(Read).OfType<Measure>().Distinct()]
            : [];

    /// <summary>
    /// Returns the measure that an expression represents, or null if it is a built-in function or not such a call.
    /// </summary>
    internal static Measure? Read(Expression part) =>
        part is Call { Arguments: [TextLiteral argument] } call && Function.Find(call.Function) is null
            ? new Measure(call.Function, argument.Value) : null;

    private static IEnumerable<Expression> Flatten(Expression expression) =>
        RuleCost.GetChildren(expression).SelectMany(Flatten).Prepend(expression);
}
