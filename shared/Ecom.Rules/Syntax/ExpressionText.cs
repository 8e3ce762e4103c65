using System.Globalization;
using static Ecom.Rules.Syntax.Precedence;

namespace Ecom.Rules.Syntax;

/// <summary>
/// Writes expression trees in the text form. Each tree has one canonical spelling, which parses back to the same tree.
/// </summary>
public static class ExpressionText
{
    /// <summary>Returns the text form, with as few parentheses as possible.</summary>
    public static string Write(Expression expression) => expression switch
    {
        NumberLiteral number => FormatNumber(number.Value),
        TextLiteral text => Quote(text.Value),
        BooleanLiteral boolean => boolean.Value ? "true" : "false",
        FeatureReference feature => feature.Name,
        Call call => $"{call.Function}({Join(", ", call.Arguments, OrLevel)})",
        Junction { Operator: LogicalOperator.Or } junction => Join(" or ", junction.Operands, AndLevel),
        Junction junction => Join(" and ", junction.Operands, NotLevel),
        Inversion inversion => $"not {Write(inversion.Operand, NotLevel)}",
        Comparison comparison =>
            Join($" {GetSymbol(comparison.Operator)} ", [comparison.Left, comparison.Right], SumLevel),
        Membership member => $"{Write(member.Value, SumLevel)} {(member.IsNegated ? "not in" : "in")} "
            + (member.Items is { } items ? $"({Join(", ", items, UnaryLevel)})" : $"list({Quote(member.List!)})"),
        Arithmetic arithmetic => $"{Write(arithmetic.Left, GetLevel(arithmetic))} {GetSymbol(arithmetic.Operator)} "
            + Write(arithmetic.Right, GetLevel(arithmetic) + 1),

        // A minus directly before a number would be parsed as part of the literal.
        Negation { Operand: NumberLiteral number } => $"-({Write(number)})",
        Negation negation => $"-{Write(negation.Operand, UnaryLevel)}",
        _ => throw new ArgumentException($"Unknown part {expression.GetType().Name}.", nameof(expression)),
    };

    /// <summary>Returns the symbol of a comparison operator.</summary>
    public static string GetSymbol(ComparisonOperator operation) => operation switch
    {
        ComparisonOperator.Equal => "==",
        ComparisonOperator.NotEqual => "!=",
        ComparisonOperator.Less => "<",
        ComparisonOperator.AtMost => "<=",
        ComparisonOperator.Greater => ">",
        ComparisonOperator.AtLeast => ">=",
        _ => throw new ArgumentOutOfRangeException(nameof(operation)),
    };

    /// <summary>Returns the symbol of an arithmetic operator.</summary>
    public static string GetSymbol(ArithmeticOperator operation) => operation switch
    {
        ArithmeticOperator.Add => "+",
        ArithmeticOperator.Subtract => "-",
        ArithmeticOperator.Multiply => "*",
        ArithmeticOperator.Divide => "/",
        _ => throw new ArgumentOutOfRangeException(nameof(operation)),
    };

    internal static string FormatNumber(double number) => number.ToString("R", CultureInfo.InvariantCulture);

    private static string Write(Expression expression, int minLevel) =>
        GetLevel(expression) < minLevel ? $"({Write(expression)})" : Write(expression);

    private static string Join(string separator, IEnumerable<Expression> parts, int minLevel) =>
        string.Join(separator, parts.Select(part => Write(part, minLevel)));

    private static string Quote(string text) => $"\"{string.Concat(text.Select(Escape))}\"";

    private static string Escape(char character) => character switch
    {
        '"' => "\\\"",
        '\\' => "\\\\",
        '\n' => "\\n",
        '\r' => "\\r",
        '\t' => "\\t",
        < ' ' => $"\\u{(int)character:x4}",
        _ => character.ToString(),
    };
}
