using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;
using Ecom.Fraud.Storage;
using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;
using Ecom.Rules.Syntax;

namespace Ecom.Fraud.Endpoints;

/// <summary>A condition, in one of its two forms.</summary>
/// <example>{"when": "amount >= 100000 and card_country != billing_country"}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ConditionRequest
{
    /// <summary>The text form; or give <see cref="Expression"/>.</summary>
    public string? When { get; init; }

    /// <summary>The JSON form; or give <see cref="When"/>.</summary>
    public JsonElement? Expression { get; init; }
}

/// <summary>A condition that was read.</summary>
internal sealed record CompiledCondition(string When, CompiledRule? Rule, IReadOnlyList<Diagnostic> Diagnostics)
{
    /// <summary>Reads the form that is given.</summary>
    public static CompiledCondition Of(string? when, JsonElement? expression = null)
    {
        CompiledRule? rule;
        IReadOnlyList<Diagnostic> diagnostics;
        if (expression is not { } json)
        {
            // What people wrote is kept as they wrote it.
            RuleSchema.LanguageOf(Measure.In(when ?? "")).TryCompile(when ?? "", out rule, out diagnostics);
            return new CompiledCondition(when ?? "", rule, diagnostics);
        }

        RuleSchema.LanguageOf(Measure.In(json)).TryCompile(json, out rule, out diagnostics);
        return new CompiledCondition(rule is null ? "" : ExpressionText.Write(rule.Expression), rule, diagnostics);
    }
}

/// <summary>What was found out of a condition.</summary>
internal sealed record ValidationResponse
{
    public required bool Valid { get; init; }

    /// <summary>What is wrong, with places.</summary>
    public required IReadOnlyList<Diagnostic> Diagnostics { get; init; }

    /// <summary>The text form, spelt in the one way; null if it is not valid.</summary>
    public required string? When { get; init; }

    /// <summary>The JSON form; null if it is not valid.</summary>
    public required JsonElement? Expression { get; init; }

    /// <summary>What judging by it costs; null if it is not valid.</summary>
    public required RuleCost? Cost { get; init; }

    /// <summary>The features that the condition uses.</summary>
    public required IReadOnlyList<string> Features { get; init; }

    /// <summary>The lists that the condition uses.</summary>
    public required IReadOnlyList<string> Lists { get; init; }

    public static ValidationResponse Of(CompiledCondition condition) => new()
    {
        Valid = condition.Rule is not null,
        Diagnostics = condition.Diagnostics,
        When = condition.Rule is { } rule ? ExpressionText.Write(rule.Expression) : null,
        Expression = condition.Rule is { } tree ? ExpressionJson.ToElement(tree.Expression) : null,
        Cost = condition.Rule?.Cost,
        Features = condition.Rule?.Features ?? [],
        Lists = condition.Rule?.Lists ?? [],
    };
}

/// <summary>The rules in force.</summary>
internal sealed record RulesResponse
{
    /// <summary>An identifier of the set of active rules.</summary>
    public required string Version { get; init; }

    /// <summary>The score, from 0 to 1, from which a payment is held for review.</summary>
    public required double ReviewAt { get; init; }

    /// <summary>The rule weight, from 0 to 1, from which a payment is blocked.</summary>
    public required double BlockAt { get; init; }

    /// <summary>Those that allow first, then the strongest.</summary>
    public required IReadOnlyList<NamedRule> Rules { get; init; }

    /// <summary>Rules that are judged by without effect, as code@version.</summary>
    public required IReadOnlyList<string> Shadow { get; init; }

    /// <summary>What rules can name.</summary>
    public required IReadOnlyList<FeatureResponse> Features { get; init; }
}

/// <summary>Something that rules can name.</summary>
internal sealed record FeatureResponse
{
    public required string Name { get; init; }

    public required RuleType Type { get; init; }

    /// <summary>What a number counts in; null for a text.</summary>
    public required string? Unit { get; init; }

    /// <summary>What it is, in a sentence.</summary>
    public required string Description { get; init; }

    public static FeatureResponse Of(FeatureSlot feature, string currency)
    {
        var (unit, text) = FeatureWords.Meaning(feature.Name, currency);
        return new FeatureResponse { Name = feature.Name, Type = feature.Type, Unit = unit, Description = text };
    }
}

/// <summary>A version of a rule, and how it does in the shadow.</summary>
internal sealed record RuleVersionResponse
{
    public required StoredRule Rule { get; init; }

    /// <summary>The JSON form of its condition; null if it names features that are gone.</summary>
    public required JsonElement? Expression { get; init; }

    /// <summary>What it did since it runs in the shadow; null if it never did.</summary>
    public required ShadowCounts? Shadow { get; init; }
}

/// <summary>A draft.</summary>
/// <example>
/// {"code": "large_foreign_card", "when": "amount >= 100000 and card_country != billing_country", "weight": 0.4,
///  "action": "Review", "text": "A large payment with a foreign card."}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record DraftRequest
{
    /// <summary>The text form; or give <see cref="Expression"/>.</summary>
    public string? When { get; init; }

    /// <summary>The JSON form; or give <see cref="When"/>.</summary>
    public JsonElement? Expression { get; init; }

    /// <summary>The rule; a new name makes a new rule.</summary>
    [Required]
    public string? Code { get; init; }

    /// <summary>How much suspicion it adds, from 0 to 1.</summary>
    public double Weight { get; init; }

    /// <summary>What it does besides. Default: nothing, the score decides.</summary>
    public RuleAction Action { get; init; }

    /// <summary>One sentence for people.</summary>
    [Required]
    public string? Text { get; init; }

    /// <summary>Why there is this version.</summary>
    public string? Note { get; init; }
}

/// <summary>What to explain a condition by: a stored payment, or values.</summary>
/// <example>{"when": "amount >= 100000", "features": {"amount": 125000}}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ExplainRequest
{
    /// <summary>The text form; or give <see cref="Expression"/>.</summary>
    public string? When { get; init; }

    /// <summary>The JSON form; or give <see cref="When"/>.</summary>
    public JsonElement? Expression { get; init; }

    /// <summary>A stored rule instead of a condition, with <see cref="Version"/>.</summary>
    public string? Code { get; init; }

    /// <summary>The version of the stored rule.</summary>
    public int? Version { get; init; }

    /// <summary>A payment that was decided.</summary>
    public string? PaymentId { get; init; }

    /// <summary>Or numbers by name.</summary>
    public IReadOnlyDictionary<string, double?>? Features { get; init; }

    /// <summary>And texts by name.</summary>
    public IReadOnlyDictionary<string, string>? Texts { get; init; }

    /// <summary>The facts that are given in the request itself.</summary>
    public PaymentFacts GivenFacts => new()
    {
        Vector = Features ?? new Dictionary<string, double?>(),
        Texts = Texts ?? new Dictionary<string, string>(),
    };
}
