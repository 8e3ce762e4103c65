using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;
using Ecom.Rules.Syntax;

namespace Ecom.Fraud.Rules;

/// <summary>A rule condition.</summary>
/// <example>{"when": "amount >= 100000 and card_country != billing_country"}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ConditionRequest
{
    /// <summary>The condition.</summary>
    public string? When { get; init; }

    /// <summary>The points of a graded rule, to validate instead of a condition.</summary>
    public string? Points { get; init; }
}

/// <summary>The result of compiling a condition.</summary>
internal sealed record CompiledCondition(string When, CompiledRule? Rule, IReadOnlyList<Diagnostic> Diagnostics)
{
    /// <summary>The type of the expression's value.</summary>
    public RuleType Type { get; private init; } = RuleType.Boolean;

    /// <summary>Compiles a condition, and keeps its text exactly as its author wrote it.</summary>
    public static CompiledCondition Compile(string? when)
    {
        RuleSchema.GetLanguage(when ??= "").TryCompile(when, out var rule, out var diagnostics);
        return new CompiledCondition(when, rule, diagnostics);
    }

    /// <summary>Compiles the numeric expression of a graded rule.</summary>
    public static CompiledCondition CompilePoints(string points)
    {
        RuleSchema.GetLanguage(points, RuleType.Number).TryCompileNumber(points, out var rule, out var diagnostics);
        return new CompiledCondition(points, rule, diagnostics) { Type = RuleType.Number };
    }
}

/// <summary>Creates the response for a checked condition.</summary>
internal static class ValidationResponseExtensions
{
    extension(ValidationResponse)
    {
        public static ValidationResponse From(CompiledCondition condition) => new()
        {
            Valid = condition.Rule is not null,
            Diagnostics = condition.Diagnostics,
            When = condition.Rule is { } rule ? ExpressionText.Write(rule.Expression) : null,
            Cost = condition.Rule?.Cost,
            Features = condition.Rule?.Features ?? [],
            Lists = condition.Rule?.Lists ?? [],
        };
    }
}

/// <summary>Describes the features that rules can use.</summary>
internal static class FeatureResponseExtensions
{
    extension(FeatureResponse)
    {
        public static FeatureResponse From(NamedFeature feature) => new()
        {
            Name = feature.Name,
            Type = RuleSchema.Language.Schema.FindType(feature.Name)!.Value,
            Unit = RuleSchema.Language.Schema.FindType(feature.Name) == RuleType.Number ? "number" : null,
            Description = feature.Description,
            Formula = feature.Formula,
        };

        public static IEnumerable<FeatureResponse> From(CounterSet own) =>
            own.Fields
                .Select(one => (one.Feature, Type: one.RuleType, Text: one.Description ?? $"Your {one.Type} field."))
                .Concat(own.Counters.Select(one => (one.Feature, Type: RuleType.Number, Text: one.Description)))
                .Select(one => new FeatureResponse
                {
                    Name = one.Feature,
                    Type = one.Type,
                    Unit = one.Type == RuleType.Number ? "number" : null,
                    Description = one.Text,
                });

        public static FeatureResponse From(FeatureSlot feature, string currency)
        {
            var (unit, text) = FeatureDescriptions.Describe(feature.Name, currency);
            return new FeatureResponse { Name = feature.Name, Type = feature.Type, Unit = unit, Description = text };
        }
    }
}

/// <summary>A request to create a draft version of a rule.</summary>
/// <example>
/// {"code": "large_foreign_card", "when": "amount >= 100000 and card_country != billing_country", "weight": 0.4,
///  "action": "Review", "text": "A large payment with a foreign card."}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record DraftRequest
{
    /// <summary>The condition.</summary>
    public string? When { get; init; }

    /// <summary>The code of the rule. A new code creates a new rule.</summary>
    [Required]
    public string? Code { get; init; }

    /// <summary>
    /// The rule's contribution to the risk score, from 0 to 1. A rule needs a weight, points or an action.
    /// </summary>
    public double Weight { get; init; }

    /// <summary>
    /// A numeric expression for the log-odds of fraud that the rule adds, instead of a weight. Negative points are
    /// trust.
    /// </summary>
    public string? Points { get; init; }

    /// <summary>The rule's group. Within a group, only the strongest matching rule counts.</summary>
    public string? Group { get; init; }

    /// <summary>An additional action when the rule matches. By default there is none and the score decides.</summary>
    public RuleAction Action { get; init; }

    /// <summary>A one-sentence explanation for analysts.</summary>
    [Required]
    public string? Text { get; init; }

    /// <summary>The reason for creating this version.</summary>
    public string? Note { get; init; }
}

/// <summary>A request to explain a condition for a stored payment or for given feature values.</summary>
/// <example>{"when": "amount >= 100000", "features": {"amount": 125000}}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ExplainRequest
{
    /// <summary>The condition.</summary>
    public string? When { get; init; }

    /// <summary>The code of a stored rule to explain instead of a condition. Requires <see cref="Version"/>.</summary>
    public string? Code { get; init; }

    /// <summary>The version of the stored rule.</summary>
    public int? Version { get; init; }

    /// <summary>The id of a payment that has a decision.</summary>
    public string? PaymentId { get; init; }

    /// <summary>Numeric features by name, used instead of a payment.</summary>
    public IReadOnlyDictionary<string, double?>? Features { get; init; }

    /// <summary>Text features by name, used instead of a payment.</summary>
    public IReadOnlyDictionary<string, string>? Texts { get; init; }

    /// <summary>The feature values provided in the request.</summary>
    public PaymentFacts GivenFacts => new()
    {
        Vector = Features ?? new Dictionary<string, double?>(),
        Texts = Texts ?? new Dictionary<string, string>(),
    };
}
