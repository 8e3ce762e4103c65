using System.Globalization;
using System.Text;
using static Ecom.Rules.Syntax.Precedence;

namespace Ecom.Rules.Syntax;

/// <summary>
/// Writes expression trees in the text form. Each tree has one canonical spelling, which parses back to the same tree.
/// </summary>
public static class ExpressionText
{
    /// <summary>Returns the text form, with as few parentheses as possible.</summary>
    public static string Write(Expression expression)
    {
        ArgumentNullException.ThrowIfNull(expression);
        var text = new StringBuilder();
        Write(text, expression, OrLevel);
        return text.ToString();
    }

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

    private static void Write(StringBuilder text, Expression expression, int minLevel)
    {
        var isWrapped = GetLevel(expression) < minLevel;
        text.Append(isWrapped ? "(" : "");
        switch (expression)
        {
            case Junction junction:
                WriteAll(
                    text, junction.Operands, junction.Operator == LogicalOperator.Or ? " or " : " and ",
                    GetLevel(junction) + 1);
                break;
            case Inversion inversion:
                text.Append("not ");
                Write(text, inversion.Operand, NotLevel);
                break;
            case Comparison comparison:
                WriteBinary(
                    text, comparison.Left, GetSymbol(comparison.Operator), comparison.Right, SumLevel, SumLevel);
                break;
            case Membership membership:
                WriteMembership(text, membership);
                break;
            case Arithmetic arithmetic:
                var level = GetLevel(arithmetic);
                WriteBinary(text, arithmetic.Left, GetSymbol(arithmetic.Operator), arithmetic.Right, level, level + 1);
                break;
            case Negation negation:
                // A minus directly before a number would be parsed as part of the literal.
                text.Append('-');
                Write(text, negation.Operand, negation.Operand is NumberLiteral ? PrimaryLevel + 1 : UnaryLevel);
                break;
            case Call call:
                text.Append(call.Function).Append('(');
                WriteAll(text, call.Arguments, ", ", OrLevel);
                text.Append(')');
                break;
            default:
                WriteLeaf(text, expression);
                break;
        }

        text.Append(isWrapped ? ")" : "");
    }

    private static void WriteLeaf(StringBuilder text, Expression expression)
    {
        switch (expression)
        {
            case NumberLiteral number:
                text.Append(FormatNumber(number.Value));
                break;
            case TextLiteral literal:
                WriteQuoted(text, literal.Value);
                break;
            case BooleanLiteral boolean:
                text.Append(boolean.Value ? "true" : "false");
                break;
            case FeatureReference feature:
                text.Append(feature.Name);
                break;
            default:
                throw new ArgumentException($"Unknown part {expression.GetType().Name}.", nameof(expression));
        }
    }

    private static void WriteMembership(StringBuilder text, Membership membership)
    {
        Write(text, membership.Value, SumLevel);
        text.Append(membership.IsNegated ? " not in " : " in ");
        if (membership.Items is { } items)
        {
            text.Append('(');
            WriteAll(text, items, ", ", UnaryLevel);
            text.Append(')');
            return;
        }

        text.Append("list(");
        WriteQuoted(text, membership.List!);
        text.Append(')');
    }

    private static void WriteAll(StringBuilder text, IReadOnlyList<Expression> parts, string separator, int minLevel)
    {
        foreach (var (index, part) in parts.Index())
        {
            text.Append(index > 0 ? separator : "");
            Write(text, part, minLevel);
        }
    }

    private static void WriteBinary(
        StringBuilder text, Expression left, string symbol, Expression right, int minLeft, int minRight)
    {
        Write(text, left, minLeft);
        text.Append(' ').Append(symbol).Append(' ');
        Write(text, right, minRight);
    }

    private static void WriteQuoted(StringBuilder text, string value)
    {
        text.Append('"');
        foreach (var character in value)
        {
            _ = character switch
            {
                '"' => text.Append("\\\""),
                '\\' => text.Append("\\\\"),
                '\n' => text.Append("\\n"),
                '\r' => text.Append("\\r"),
                '\t' => text.Append("\\t"),
                < ' ' => text.Append(CultureInfo.InvariantCulture, $"\\u{(int)character:x4}"),
                _ => text.Append(character),
            };
        }

        text.Append('"');
    }
}
