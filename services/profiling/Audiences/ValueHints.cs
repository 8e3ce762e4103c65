using Ecom.Profiling.Conditions;
using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;
using Ecom.Rules.Syntax;

namespace Ecom.Profiling.Audiences;

/// <summary>Explains where a condition compares a field with a value that it cannot have.</summary>
internal static class ValueHints
{
    public static IEnumerable<string> Find(CustomerFields fields, CompiledRule rule) => rule.Parts
        .SelectMany(GetComparisons)
        .Select(one => HostCalls.GetFeature(one.Left) is { } name
            ? Describe(fields.All.First(field => field.Name == name), one)
            : null)
        .OfType<string>()
        .Distinct();

    private static IEnumerable<Comparison> GetComparisons(Expression part) => part switch
    {
        Comparison one => [one],
        Membership { Items: { } items } many =>
            items.Select(item => new Comparison(ComparisonOperator.Equal, many.Value, item)),
        _ => [],
    };

    private static string? Describe(CustomerField field, Comparison comparison) => comparison.Right switch
    {
        TextLiteral text when !field.Allows(text.Value) => $"Check the spelling for '{field.Name}': {field.Text}.",
        NumberLiteral number when number.Value > field.Max =>
            $"'{field.Name}' is at most {field.Max}." + (field.Max == 1 ? " Write 0.5 for 50%." : ""),
        NumberLiteral number when !double.IsInteger(number.Value)
            && field.Text.Contains("minor units", StringComparison.Ordinal) =>
            $"'{field.Name}' is in minor units, such as 4999 for 49.99. Or add your currency, as in 49.99 EUR.",
        NumberLiteral number when field is { IsInteger: false, Events.Window.Ages: [var max, ..] }
            && comparison.Operator is ComparisonOperator.Greater or ComparisonOperator.AtLeast
            && number.Value >= max => $"'{field.Name}' looks back only {max} minutes, so it is never higher.",
        _ => null,
    };
}
