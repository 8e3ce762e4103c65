using System.Text.RegularExpressions;
using Ecom.Fraud.Counters;
using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;
using Ecom.Shops.Cleaning;

namespace Ecom.Fraud.Rules;

/// <summary>Checks the fields and counters in rules against the shop's definitions.</summary>
internal static partial class CounterMatching
{
    /// <summary>Returns a diagnostic for each field or counter that is unknown or used as another type.</summary>
    public static IEnumerable<Diagnostic> Validate(CompiledCondition condition, CounterSet known)
    {
        var types = RuleSchema.InferTypes(condition.When, condition.Type);
        foreach (var call in condition.Rule?.Parts.OfType<Call>() ?? [])
        {
            if (call.Arguments is [TextLiteral name]
                && FindProblem(new Measure(call.Function, name.Value), types, known) is var (code, problem))
            {
                yield return Diagnostic.At(name.Span, code, problem);
            }
        }
    }

    /// <summary>Returns a message for each field or counter in a reason text that is unknown.</summary>
    public static IEnumerable<string> ValidateText(string text, CounterSet known) =>
        Placeholder().Matches(text).Select(one => FindProblem(ToMeasure(one), [], known)?.Message).OfType<string>();

    /// <summary>Replaces the fields and counters in a reason text with the values of their features.</summary>
    public static string FillText(string text, Func<string, string> getValue) =>
        Placeholder().Replace(text, one => getValue(ToMeasure(one).Feature));

    /// <summary>Returns the first field or counter of a stored rule that no longer fits, as a message.</summary>
    public static string? FindProblem(RuleDefinition rule, CounterSet known) =>
        FindProblem(rule.When, RuleType.Boolean, known) ?? FindProblem(rule.Points ?? "", RuleType.Number, known);

    /// <summary>Returns the reason why a rule cannot run yet, or null if all its counters are ready.</summary>
    public static string? FindFilling(RuleDefinition rule, CounterSet known) =>
        Array.Find(FindCounters(rule, known), counter => counter.State != "ready") is { } filling
            ? $"The counter {filling.Name} is still counting earlier payments: try again when it is ready."
            : null;

    /// <summary>Returns the counters that a rule uses.</summary>
    public static Counter[] FindCounters(RuleDefinition rule, CounterSet known) =>
        [.. known.Counters.IntersectBy(GetMeasures(rule), counter => counter.Feature)];

    /// <summary>Returns the feature names of a rule's fields, counters and event counts.</summary>
    public static IEnumerable<string> GetMeasures(RuleDefinition rule) =>
        rule.Expressions.SelectMany(text => Measure.FindAll(text))
            .Concat(Placeholder().Matches(rule.Text).Select(ToMeasure)).Select(measure => measure.Feature);

    public static string DescribeUnknown(string kind, string name, IEnumerable<string> known)
    {
        var shown = CleanText.Truncate(name, CleanText.MaxIdLength);
        return $"There is no {kind} '{shown}'. " + (FeatureSchema.FindNearest(shown.ToLowerInvariant(), known) is { } to
            ? $"Did you mean '{to}'?"
            : "Define it first.");
    }

    private static string? FindProblem(string text, RuleType result, CounterSet known) => Measure.FindAll(text)
        .Select(measure => FindProblem(measure, RuleSchema.InferTypes(text, result), known)?.Message)
        .FirstOrDefault(problem => problem is not null);

    private static (string Code, string Message)? FindProblem(
        Measure measure, Dictionary<Measure, RuleType> types, CounterSet known) =>
        (measure.Name, known.FindField(measure.Argument)) switch
        {
            (Counter.Function, _) when known.FindCounter(measure.Argument) is null => (
                "unknown-feature",
                DescribeUnknown(measure.Name, measure.Argument, known.Counters.Select(counter => counter.Name))),
            (PaymentField.Function, null) => (
                "unknown-feature",
                DescribeUnknown(measure.Name, measure.Argument, known.Fields.Select(field => field.Name))),
            (PaymentField.Function, { } field) when types.TryGetValue(measure, out var used) && used != field.RuleType
                => ("type", $"The field '{field.Name}' is a {field.Type}, not a {used.ToString().ToLowerInvariant()}."),
            _ => null,
        };

    private static Measure ToMeasure(Match match) => new(match.Groups["kind"].Value, match.Groups["name"].Value);

    [GeneratedRegex("""\{ *(?<kind>field|counter)\( *["'“]?(?<name>[^{}()"'”]*)["'”]? *\) *\}""")]
    private static partial Regex Placeholder();
}
