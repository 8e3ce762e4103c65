using Ecom.Recommendation.Products;
using Ecom.Rules;
using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;
using Ecom.Rules.Syntax;
using Ecom.Shops.Cleaning;

namespace Ecom.Recommendation.Filters;

/// <summary>Checks the syntax, names, types and size of a filter expression.</summary>
internal static class FilterChecker
{
    public static RuleLimits Limits { get; } = new() { Characters = 1_000, Nodes = 100, Depth = 10, Cost = 150 };

    /// <summary>Returns the first error, or null and the checked rule.</summary>
    public static Diagnostic? Check(string text, out CompiledRule? rule)
    {
        rule = null;
        if (!Parser.TryParse(text, Limits, out var expression, out var error))
        {
            return error;
        }

        var types = new Dictionary<Measure, RuleType>();
        TypeInference.Infer(expression, RuleType.Boolean, new FeatureSchema(FilterField.Types), types);
        var attributes = Measure.FindAll(text)
            .Where(one => FilterField.IsAttribute(one.Name) && one.Argument.Length <= CleanText.MaxIdLength)
            .Select(one => KeyValuePair.Create(one.Feature, types.GetValueOrDefault(one, RuleType.Text)));
        var language = new RuleLanguage(new FeatureSchema(FilterField.Types.Concat(attributes)), Limits);
        return language.TryCompile(text, out rule, out var errors)
            ? rule.Parts.Select(part => Check(part, text)).FirstOrDefault(one => one is not null)
            : AddHint(errors[0], text);
    }

    private static Diagnostic AddHint(Diagnostic error, string text) => error with
    {
        Message = error.Code switch
        {
            "unknown-feature" => $"There is no field '{text.Substring(error.Offset, error.Length)}'. Use id, group, "
                + "name, brand, category, price, rating, rating_count, attribute(\"name\") or option(\"name\"). "
                + "Put texts in double quotes.",
            "unknown-function" => $"{error.Message} To read an attribute, write attribute(\"name\").",
            _ => error.Message,
        },
    };

    private static Diagnostic? Check(Expression part, string text) => part switch
    {
        Call when FilterField.From(part) is { } field && ConfidentialAttributes.Contains(field.Attribute) =>
            Diagnostic.At(part.Span, "confidential", ConfidentialAttributes.Describe(field.Attribute)),
        Membership { List: not null } =>
            Diagnostic.At(part.Span, "unknown-list", "Filters have no named lists. Write in (\"a\", \"b\")."),
        Comparison sides => CheckPrice(sides.Left, sides.Right, text) ?? CheckPrice(sides.Right, sides.Left, text),
        _ => null,
    };

    private static Diagnostic? CheckPrice(Expression field, Expression value, string text) =>
        FilterField.From(field)?.Kind == FieldKind.Price && value is NumberLiteral
        && text.AsSpan(value.Span.Offset, value.Span.Length).Contains('.')
        && !MoneyLiterals.FindAll(text).Any(amount => amount.Span.Offset == value.Span.Offset)
            ? Diagnostic.At(value.Span, "type", "Add your currency, as in 19.99 EUR, or write minor units: 1999.")
            : null;
}
