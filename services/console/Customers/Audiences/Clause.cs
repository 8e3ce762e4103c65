using System.Globalization;
using Ecom.Rules;
using Ecom.Rules.Syntax;
using Ecom.Shops;

namespace Ecom.Console.Customers.Audiences;

/// <summary>One comparison of a condition, with its value as a person types it: in major units or per cent.</summary>
public sealed record Clause(ConditionField Field, string Operator, string? Value = "", string? Argument = "")
{
    private static readonly CultureInfo _culture = CultureInfo.InvariantCulture;

    /// <summary>The events or cart items that the field measures, or null for other fields.</summary>
    public EventSelection? Events { get; init; }

    /// <summary>Whether "or" joins the clause to the previous one, in a list that is joined by "and".</summary>
    public bool IsAlternative { get; init; }

    /// <summary>Whether the value has several entries, separated by commas.</summary>
    public bool IsList => Field.Kind == FieldKind.Text && Operator is "in" or "not in";

    public bool HasValue => Operator != ConditionField.IsMissing;

    private double? Number =>
        double.TryParse(Value, NumberStyles.Float, _culture, out var number) && Math.Abs(number) < 1e15 ? number : null;

    public static Clause Create(ConditionField field) => new(field, field.Operators[0].Symbol)
    {
        Events = field.HasFilters ? EventSelection.Create(field) : null,
        Value = field.Kind == FieldKind.Count ? "1" : "",
    };

    /// <summary>Returns null if the builder cannot show the expression exactly.</summary>
    public static Clause? Read(Expression expression, int minorDigits, bool isFilter = false)
    {
        var (left, symbol, values) = Split(expression);
        var name = (left as Call)?.Function ?? (left as FeatureReference)?.Name ?? "";
        var arguments = (left as Call)?.Arguments ?? [];
        var fields = isFilter ? ConditionField.Filters.Where(one => one.Name == name)
            : ConditionField.Find(name) is { } found ? [found] : [];
        return fields.Where(field => field.Operators.Any(one => one.Symbol == symbol))
            .Select(field => new Clause(field, symbol)
            {
                Value = string.Join(", ", values.Select(value => value is NumberLiteral number
                    ? (number.Value / GetUnit(field, minorDigits)).ToString("G15", _culture)
                    : (value as TextLiteral)?.Value)),
                Argument = field.Argument is not null && arguments is [TextLiteral text] ? text.Value : "",
                Events = field.HasFilters ? EventSelection.Read(arguments, minorDigits) : null,
            })
            .FirstOrDefault(clause =>
                Parser.TryParse(clause.Write(minorDigits) ?? "", RuleLimits.Default, out var written, out _)
                && ExpressionText.Write(written) == ExpressionText.Write(expression));
    }

    public static string Quote(string text) => ExpressionText.Write(new TextLiteral(text.Trim()));

    /// <summary>Returns the comparison in the rule language, or null while it is incomplete.</summary>
    /// <remarks>Amounts are in major units if a currency is given.</remarks>
    public string? Write(int minorDigits, string? currency = null)
    {
        var left = Events is not null ? Events.Write(minorDigits, currency) is { } list ? $"{Field.Name}({list})" : null
            : !string.IsNullOrWhiteSpace(Argument) ? $"{Field.Name}({Quote(Argument)})"
            : Field.NeedsArgument ? null
            : Field.Name;
        var right = string.IsNullOrWhiteSpace(Value) ? null
            : IsList ? $"({string.Join(", ", Value.Split(',').Select(Quote))})"
            : Field.Kind is FieldKind.Text or FieldKind.Audience ? Quote(Value)
            : Field.Kind == FieldKind.Money && currency is not null && Number is { } major
                ? string.Create(_culture, $"{major.ToDecimal()} {currency}")
            : (Number * GetUnit(Field, minorDigits))?.ToString("G15", _culture);
        return left is null || (right is null && HasValue) ? null
            : Field.Kind == FieldKind.Audience ? $"{(Operator == "in" ? "" : "not ")}{left}({right})"
            : !HasValue ? $"{Operator}({left})"
            : Operator == ConditionField.Contains ? $"{Operator}({left}, {right})"
            : $"{left} {Operator} {right}";
    }

    /// <summary>Puts the clause into words that can continue a sentence.</summary>
    public string Describe(Format format)
    {
        var comparison = Field.Operators.First(one => one.Symbol == Operator).Text + Field.Kind switch
        {
            _ when !HasValue => "",
            FieldKind.Money => $" {format.Money(Number * GetUnit(Field, format.GetDigits()))}",
            FieldKind.Percent => $" {Format.Exact(Number)}%",
            FieldKind.Audience => $" “{Value}”",
            _ => $" {Value}",
        };
        var title = char.ToLowerInvariant(Field.Title[0]) + Field.Title[1..];
        var events = Events?.Describe(format);
        return Field.Kind switch
        {
            FieldKind.Audience => comparison,
            FieldKind.Minutes when events is not null => $"the last {events} was {comparison} minutes ago",
            FieldKind.Count when Events?.Event is null => $"cart items{events}: {comparison}",
            FieldKind.Count => (Operator, Value) switch
            {
                ("==", "0") => $"no {events}",
                (">=", "1") or (">", "0") => $"{events}",
                _ => $"{comparison} × {events}",
            },
            _ => string.IsNullOrEmpty(Argument) ? $"{title} {comparison}" : $"{title} (“{Argument}”) {comparison}",
        };
    }

    private static (Expression Left, string Symbol, IReadOnlyList<Expression> Values) Split(Expression part) =>
        part switch
        {
            Comparison one => (one.Left, ExpressionText.GetSymbol(one.Operator), [one.Right]),
            Membership { Items: { } items } one => (one.Value, one.IsNegated ? "not in" : "in", items),
            Call { Function: ConditionField.IsMissing or ConditionField.Contains, Arguments: [var left, ..] } call =>
                (left, call.Function, [.. call.Arguments.Skip(1)]),
            Call call => (call, "in", call.Arguments),
            Inversion { Operand: Call call } => (call, "not in", call.Arguments),
            _ => (part, "", []),
        };

    private static double GetUnit(ConditionField field, int minorDigits) => field.Kind switch
    {
        FieldKind.Money => Math.Pow(10, minorDigits),
        FieldKind.Percent => 0.01,
        _ => 1,
    };
}
