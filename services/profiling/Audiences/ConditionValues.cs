using Ecom.Profiling.Conditions;
using Ecom.Rules.Evaluation;
using Ecom.Rules.Syntax;

namespace Ecom.Profiling.Audiences;

/// <summary>Finds the values of a field at which the result of a condition can change.</summary>
internal static class ConditionValues
{
    private const double Large = 1e9;
    private const string Another = "\u0001another";

    // Countries that conditions are unlikely to mention.
    private static readonly string[] _uninhabited = ["AQ", "BV", "HM"];

    /// <summary>
    /// Returns the numbers that a condition compares a field with. Its result can change only at these.
    /// </summary>
    /// <returns>Null if the condition uses arithmetic or compares fields with each other.</returns>
    public static IReadOnlyList<double>? GetThresholds(CompiledRule rule, string field) => rule.Parts.All(IsSimple)
        ? [.. GetConstants(rule, field).OfType<NumberLiteral>().Select(number => number.Value)]
        : null;

    /// <summary>Returns whether a part of a condition uses no arithmetic and at most one field.</summary>
    public static bool IsSimple(Expression part) =>
        part is not (Arithmetic or Negation or Call { Function: not ("coalesce" or "is_missing") })
        && GetValues(part).OfType<FeatureReference>().Count() <= 1;

    /// <summary>Returns the numbers to test for a field: the constants and their neighbours.</summary>
    public static double[] GetNumbers(CompiledRule rule, CustomerField field)
    {
        var constants = GetConstants(rule, field.Name).OfType<NumberLiteral>().Select(number => number.Value)
            .Append(0).Append(Large).Append(field.Min).Append(field.Max)
            .Where(double.IsFinite).Distinct().Order().ToArray();
        var between = constants.Zip(constants.Skip(1), (one, next) => (one + next) / 2);
        var candidates = field.IsInteger
            ? constants.SelectMany(at => new[] { Math.Ceiling(at) - 1, Math.Floor(at), Math.Floor(at) + 1 })
            : constants.Concat(between).Prepend(constants[0] - 1).Append(constants[^1] + 1);
        return
        [
            .. candidates.Where(number => number >= field.Min && number <= field.Max).Distinct(),
            .. field.IsAlwaysKnown ? [] : new[] { double.NaN },
        ];
    }

    /// <summary>Returns the strings to test for a field: the constants, a few other values, and null.</summary>
    public static string?[] GetTexts(CompiledRule rule, CustomerField field)
    {
        var constants = GetConstants(rule, field.Name).OfType<TextLiteral>().Select(text => text.Value);
        string[] others = [Another, "other", "mobile", .. _uninhabited];
        return [.. constants.Concat(others).Where(field.Allows).Distinct(), null];
    }

    /// <summary>Returns the values of the comparisons in which a condition uses a field.</summary>
    public static IEnumerable<Expression> GetConstants(CompiledRule rule, string name) => rule.Parts
        .Select(GetValues)
        .Where(values => values.OfType<FeatureReference>().Any(feature => feature.Name == name))
        .SelectMany(values => values);

    private static Expression[] GetValues(Expression part) => part switch
    {
        Comparison comparison => [.. GetValues(comparison.Left), .. GetValues(comparison.Right)],
        Membership membership => [.. GetValues(membership.Value), .. membership.Items ?? []],
        Call call => [.. call.Arguments.SelectMany(GetValues)],
        _ => [part],
    };
}
