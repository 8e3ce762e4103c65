using Ecom.Fraud.Payments;
using Ecom.Rules;
using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;

namespace Ecom.Fraud.Rules;

/// <summary>The features of payments as the language of rules knows them.</summary>
internal static class RuleSchema
{
    /// <summary>Reads and checks rules over payments.</summary>
    public static RuleLanguage Language { get; } = new(new FeatureSchema(
    [
        .. PaymentVector.Names.Append(PaymentVector.ModelScore).Append(PaymentVector.ModelAnomaly)
            .Select(name => KeyValuePair.Create(name, RuleType.Number)),
        .. PaymentFacts.TextNames.Select(name => KeyValuePair.Create(name, RuleType.Text)),
    ]));

    /// <summary>The same language with the counts of events that a rule names.</summary>
    public static RuleLanguage LanguageOf(IEnumerable<Measure> named)
    {
        Measure[] counts = [.. named.Where(EventCounts.IsCount)];
        return counts.Length == 0 ? Language : new RuleLanguage(new FeatureSchema(
        [
            .. Language.Schema.Features.Select(feature => KeyValuePair.Create(feature.Name, feature.Type)),
            .. counts.Select(count => KeyValuePair.Create(count.Feature, RuleType.Number)),
        ]));
    }

    /// <summary>Whether a feature is stored in a payment's vector; texts and the model's opinion are not.</summary>
    public static bool IsOfVector(string name) =>
        name is not (PaymentVector.ModelScore or PaymentVector.ModelAnomaly) && !PaymentFacts.TextNames.Contains(name);

    /// <summary>Facts in the slots of the schema.</summary>
    public static FactSlots SlotsOf(PaymentFacts facts) => SlotsOf(facts, Language.Schema);

    /// <summary>Facts in the slots of a schema that begins as that of <see cref="Language"/>.</summary>
    public static FactSlots SlotsOf(PaymentFacts facts, FeatureSchema schema)
    {
        var slots = new FactSlots(
            new double[schema.NumberCount], new string?[schema.TextCount], LookupOf(facts), facts);
        var known = 0;
        if (facts.Vector is NamedVector vector && vector.Names.Start == PaymentVector.Shape)
        {
            // Its names are the first features of the schema, in their order.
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
                slots.Numbers[feature.Slot] = NumberOf(facts, feature.Name) ?? double.NaN;
            }
        }

        return slots;
    }

    private static double? NumberOf(PaymentFacts facts, string name) => name switch
    {
        PaymentVector.ModelScore => facts.Opinion?.Score,
        PaymentVector.ModelAnomaly => facts.Opinion?.Anomaly,
        _ => facts.Vector.GetValueOrDefault(name),
    };

    private static ListLookup? LookupOf(PaymentFacts facts) => facts.Listed.Count == 0
        ? null
        : (list, value) => facts.Listed.Contains(new ListHit(list, value));
}

/// <summary>Facts where compiled rules look for them.</summary>
internal sealed record FactSlots(double[] Numbers, string?[] Texts, ListLookup? Lists, PaymentFacts Facts)
{
    private FeatureVector View => new(Numbers, Texts, Lists);

    /// <summary>The facts as a rule looks for them: one that counts events has slots of its own.</summary>
    public FeatureVector ViewFor(CompiledRule rule) =>
        rule.Schema == RuleSchema.Language.Schema ? View : RuleSchema.SlotsOf(Facts, rule.Schema).View;
}
