using Ecom.Fraud.Counters;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Rules;
using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;
using Ecom.Rules.Syntax;

namespace Ecom.Fraud.Rules;

/// <summary>Exposes the payment features to the rule language.</summary>
internal static class RuleSchema
{
    /// <summary>The language that parses and checks payment rules.</summary>
    public static RuleLanguage Language { get; } = new(new FeatureSchema(
        [
            .. PaymentVector.Names.Append(PaymentVector.ModelScore).Append(PaymentVector.ModelAnomaly)
                .Select(name => KeyValuePair.Create(name, RuleType.Number)),
            .. PaymentFacts.TextNames.Select(name => KeyValuePair.Create(name, RuleType.Text)),
        ],
        NamedFeatures.All.Select(feature => (feature.Name, feature.Formula))));

    /// <summary>Returns the language extended with the event counts, fields and counters in an expression.</summary>
    public static RuleLanguage GetLanguage(string text, RuleType result = RuleType.Boolean)
    {
        Measure[] used = [.. Measure.FindAll(text).Where(one => one.Name == PaymentField.Function || IsCount(one))];
        if (used.Length == 0)
        {
            return Language;
        }

        var types = InferTypes(text, result);
        return new RuleLanguage(new FeatureSchema(
            Language.Schema,
            used.Select(one => KeyValuePair.Create(one.Feature, types.GetValueOrDefault(one, RuleType.Text)))));
    }

    /// <summary>Returns the types of an expression's counts, and of the fields whose use determines one.</summary>
    public static Dictionary<Measure, RuleType> InferTypes(string text, RuleType result)
    {
        var types = Measure.FindAll(text).Where(IsCount).ToDictionary(count => count, _ => RuleType.Number);
        if (Parser.TryParse(text, RuleLimits.Default, out var expression, out _))
        {
            TypeInference.Infer(expression, result, Language.Schema, types);
        }

        return types;
    }

    /// <summary>
    /// Returns whether a feature is stored in the payment's vector. Text features and model outputs are not.
    /// </summary>
    public static bool IsInVector(string name) =>
        name is not (PaymentVector.ModelScore or PaymentVector.ModelAnomaly) && !PaymentFacts.TextNames.Contains(name)
        && !PaymentField.IsFeature(name);

    /// <summary>Copies the facts into the slots of the default schema.</summary>
    public static FactSlots ToSlots(PaymentFacts facts) => ToSlots(facts, Language.Schema);

    /// <summary>Copies the facts into the slots of a schema that extends that of <see cref="Language"/>.</summary>
    public static FactSlots ToSlots(PaymentFacts facts, FeatureSchema schema)
    {
        var slots = new FactSlots(
            new double[schema.NumberCount], new string?[schema.TextCount], CreateLookup(facts), facts);
        var known = 0;
        if (facts.Vector is NamedVector vector && vector.Names.Start == PaymentVector.Shape)
        {
            // The vector's names are the first features of the schema, in the same order.
            known = PaymentVector.Shape.All.Count;
            vector.Values[..known].CopyTo(slots.Numbers);
        }

        foreach (var feature in schema.Features.Skip(known))
        {
            if (feature.Type == RuleType.Text)
            {
                slots.Texts[feature.Slot] = facts.Texts.GetValueOrDefault(feature.Name);
            }
            else
            {
                slots.Numbers[feature.Slot] = GetNumber(facts, feature) ?? double.NaN;
            }
        }

        return slots;
    }

    private static bool IsCount(Measure measure) => measure.Name == Counter.Function || EventCounts.IsCount(measure);

    private static double? GetNumber(PaymentFacts facts, FeatureSlot feature) => feature.Name switch
    {
        PaymentVector.ModelScore => facts.Opinion?.Score,
        PaymentVector.ModelAnomaly => facts.Opinion?.Anomaly,
        var name when PaymentField.IsFeature(name) =>
            PaymentField.ToNumber(facts.Texts.GetValueOrDefault(name), feature.Type),
        var name => facts.Vector.GetValueOrDefault(name),
    };

    private static ListLookup? CreateLookup(PaymentFacts facts) => facts.Listed.Count == 0
        ? null
        : (list, value) => facts.Listed.Contains(new ListHit(list, value));
}

/// <summary>Payment facts in the slot layout that compiled rules read.</summary>
internal sealed record FactSlots(double[] Numbers, string?[] Texts, ListLookup? Lists, PaymentFacts Facts)
{
    private FeatureVector View => new(Numbers, Texts, Lists);

    /// <summary>Returns whether a rule matches. Without history, it must match whatever the history is.</summary>
    public bool Matches(CompiledRule rule) => Evaluate(rule) == true;

    /// <summary>Returns whether a rule matches, or null if that depends on a history that is unavailable.</summary>
    public bool? Evaluate(CompiledRule rule) => Facts.WithoutHistory
        ? rule.Matches(ViewFor(rule), GetKnown(Facts))
        : rule.Matches(ViewFor(rule));

    /// <summary>Returns the feature vector for a rule. A rule with measures has its own slot layout.</summary>
    public FeatureVector ViewFor(CompiledRule rule) =>
        rule.Schema == RuleSchema.Language.Schema ? View : RuleSchema.ToSlots(Facts, rule.Schema).View;

    private static Func<string, bool> GetKnown(PaymentFacts facts) => name =>
        PaymentVector.KnownWithoutHistory.Contains(name) || PaymentFacts.TextNames.Contains(name)
        || PaymentField.IsFeature(name) || Counter.IsFeature(name) || facts.Vector.GetValueOrDefault(name) is not null;
}
