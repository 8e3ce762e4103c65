using System.Globalization;
using Ecom.Rules.Syntax;

namespace Ecom.Console.Customers.Audiences;

/// <summary>One comparison of a condition, with its value as a person types it: in major units or per cent.</summary>
public sealed record Clause(ConditionField Field, string Operator, string? Value = "", string? Argument = "")
{
    private static readonly CultureInfo _culture = CultureInfo.InvariantCulture;

    /// <summary>Whether the value has several entries, separated by commas.</summary>
    public bool IsList => Operator is "in" or "not in";

    private double? Number =>
        double.TryParse(Value, NumberStyles.Float, _culture, out var number) && Math.Abs(number) < 1e15 ? number : null;

    public static Clause Create(ConditionField field) => new(field, field.Operators[0].Symbol);

    /// <summary>Returns null if the builder cannot show the expression exactly.</summary>
    public static Clause? Read(Expression expression, int minorDigits)
    {
        var clause = expression switch
        {
            Comparison one => Read(one.Left, ExpressionText.GetSymbol(one.Operator), [one.Right], minorDigits),
            Membership { Items: { } items } one => Read(one.Value, one.IsNegated ? "not in" : "in", items, minorDigits),
            _ => null,
        };
        return clause?.Write(minorDigits) == ExpressionText.Write(expression) ? clause : null;
    }

    /// <summary>Returns the comparison in the rule language, or null while it is incomplete.</summary>
    public string? Write(int minorDigits)
    {
        if (string.IsNullOrWhiteSpace(Value) || (Field.Argument is not null && string.IsNullOrWhiteSpace(Argument)))
        {
            return null;
        }

        var left = Field.Argument is null ? Field.Name : $"{Field.Name}({Quote(Argument!)})";
        var right = IsList ? $"({string.Join(", ", Value.Split(',').Select(Quote))})"
            : Field.Kind == FieldKind.Text ? Quote(Value)
            : (Number * GetUnit(Field, minorDigits))?.ToString("G15", _culture);
        return right is null ? null : $"{left} {Operator} {right}";
    }

    public string Describe(Format format)
    {
        var value = Field.Kind switch
        {
            FieldKind.Money => format.Money(Number * GetUnit(Field, format.GetDigits())),
            FieldKind.Percent => $"{Value}%",
            _ => Value,
        };
        var title = Field.Argument is null ? Field.Title : $"{Field.Title} (“{Argument}”)";
        return $"{title} {Field.Operators.First(one => one.Symbol == Operator).Text} {value}";
    }

    private static Clause? Read(Expression left, string symbol, IEnumerable<Expression> values, int minorDigits)
    {
        var (name, argument) = left switch
        {
            FeatureReference feature => (feature.Name, ""),
            Call { Arguments: [TextLiteral text] } call => (call.Function, text.Value),
            _ => ("", ""),
        };
        if (ConditionField.Find(name) is not { } field || field.Operators.All(one => one.Symbol != symbol))
        {
            return null;
        }

        var texts = values.Select(value => value is NumberLiteral number
            ? (number.Value / GetUnit(field, minorDigits)).ToString("G15", _culture)
            : (value as TextLiteral)?.Value);
        return new Clause(field, symbol, string.Join(", ", texts), argument);
    }

    private static double GetUnit(ConditionField field, int minorDigits) => field.Kind switch
    {
        FieldKind.Money => Math.Pow(10, minorDigits),
        FieldKind.Percent => 0.01,
        _ => 1,
    };

    private static string Quote(string text) => ExpressionText.Write(new TextLiteral(text.Trim()));
}
