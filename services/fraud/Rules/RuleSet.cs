using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;

namespace Ecom.Fraud.Rules;

/// <summary>An immutable set of rules. Its result depends only on the rules and the payment's facts.</summary>
internal sealed class RuleSet
{
    private readonly PreparedRule[] _rules;
    private readonly int _evidenceCount;
    private readonly RuleSetContent _content;

    /// <param name="content">The rules, which must be valid. See <see cref="RuleDefinition.Validate"/>.</param>
    public RuleSet(RuleSetContent content)
    {
        _content = content with
        {
            Rules =
            [
                .. content.Rules
                    .OrderByDescending(rule => rule.Rule.Action == RuleAction.Allow)
                    .ThenByDescending(rule => rule.Rule.Weight)
                    .ThenBy(rule => rule.Code, StringComparer.Ordinal),
            ],
        };
        string[] evidence = [.. _content.Rules.Select(GetEvidenceGroup).Distinct()];
        _rules =
        [
            .. _content.Rules.Select(rule => new PreparedRule(rule, _content.Currency)
            {
                Evidence = Array.IndexOf(evidence, GetEvidenceGroup(rule)),
                Action = GetAction(rule.Rule),
            }),
        ];
        _evidenceCount = evidence.Length;
        Json = JsonSerializer.Serialize(_content);
        Version = $"rules-{Convert.ToHexStringLower(
            SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(_content)))[..12]}";
    }

    /// <summary>A hash that changes with any rule, threshold or feature.</summary>
    public string Version { get; }

    /// <summary>The serialized content, from which <see cref="FromJson"/> recreates the rule set.</summary>
    public string Json { get; }

    /// <summary>The rules: allow rules first, then the strongest first.</summary>
    public IReadOnlyList<NamedRule> Rules => _content.Rules;

    /// <summary>The ISO 4217 code of the amounts in reason texts.</summary>
    public string? Currency => _content.Currency;

    /// <summary>The minimum score at which a payment is sent to review.</summary>
    public double ReviewAt => _content.ReviewAt;

    /// <summary>The minimum weight at which a single rule blocks a payment, regardless of its action.</summary>
    public double BlockAt => _content.BlockAt;

    /// <summary>Restores a stored rule set. Returns null if it uses features that no longer exist.</summary>
    public static RuleSet? FromJson(string json)
    {
        var content = JsonSerializer.Deserialize<RuleSetContent>(json)!;
        return content.Rules.All(rule => rule.Rule.Validate(out _).Count == 0) ? new RuleSet(content) : null;
    }

    /// <summary>Returns a copy with the rule added, replacing any rule with the same code.</summary>
    public RuleSet With(NamedRule rule) =>
        new(_content with { Rules = [.. Rules.Where(other => other.Code != rule.Code), rule] });

    /// <summary>Evaluates the rules for a payment.</summary>
    /// <remarks>
    /// Within an evidence group, only the strongest matching rule counts. A high score alone never blocks a payment:
    /// only a blocking rule does. If an allow rule cannot be evaluated, a block becomes a review.
    /// </remarks>
    public RiskResult Evaluate(PaymentFacts facts)
    {
        var slots = RuleSchema.ToSlots(facts);
        var innocence = 1.0;
        var action = RuleAction.Score;
        var mayBeCleared = false;
        var reasons = new List<FraudReason>();
        Span<bool> isCounted = stackalloc bool[_evidenceCount];
        foreach (var rule in _rules)
        {
            if (slots.Evaluate(rule.Compiled) is var matches and not true)
            {
                mayBeCleared |= matches is null && rule.Action == RuleAction.Allow;
                continue;
            }

            // The rules are sorted, so the strongest of a group comes first.
            innocence *= isCounted[rule.Evidence] ? 1 : 1 - rule.Named.Rule.Weight;
            isCounted[rule.Evidence] = true;
            action = rule.Action > action ? rule.Action : action;
            reasons.Add(rule.CreateReason(slots));
        }

        var score = 1 - innocence;
        var byScore = score >= BlockAt && _content.Evidence is null ? FraudDecision.Block
            : score >= ReviewAt ? FraudDecision.Review
            : FraudDecision.Allow;
        var decision = Decide(action, byScore);
        if (decision == FraudDecision.Block && mayBeCleared)
        {
            decision = FraudDecision.Review;
        }

        return new RiskResult(decision, score, reasons) { IsCleared = action == RuleAction.Allow };
    }

    private string GetEvidenceGroup(NamedRule rule) => _content.Evidence?.GetValueOrDefault(rule.Code) ?? rule.Code;

    private RuleAction GetAction(RuleDefinition rule) =>
        rule.Action < RuleAction.Block && rule.Weight >= BlockAt && _content.Evidence is not null
            ? RuleAction.Block
            : rule.Action;

    private static FraudDecision Decide(RuleAction action, FraudDecision byScore) => action switch
    {
        RuleAction.Allow => FraudDecision.Allow,
        RuleAction.Block => FraudDecision.Block,
        RuleAction.Review when byScore == FraudDecision.Allow => FraudDecision.Review,
        _ => byScore,
    };
}

/// <summary>A compiled rule of a rule set, which builds the reason to report when it matches.</summary>
internal sealed class PreparedRule
{
    // The features that the reason text uses as placeholders, besides value and threshold.
    private readonly FeatureSlot[] _placeholders;
    private readonly string? _currency;
    private readonly bool _mayMeasureMoney;

    public PreparedRule(NamedRule rule, string? currency)
    {
        Named = rule;
        Compiled = rule.Rule.Validate(out var compiled).Count == 0 && compiled is not null
            ? compiled
            : throw new ArgumentException($"The rule {rule.Name} is invalid.", nameof(rule));
        _placeholders =
        [
            .. RuleSchema.Language.Schema.Features.Where(feature =>
                rule.Rule.Text.Contains($"{{{feature.Name}}}", StringComparison.Ordinal)),
        ];
        _currency = currency;
        _mayMeasureMoney = currency is not null && Compiled.Features.Any(ReasonFormat.IsMoney);
    }

    public NamedRule Named { get; }

    /// <summary>The index of the rule's evidence group.</summary>
    public required int Evidence { get; init; }

    /// <summary>The effective action, which takes the weight into account.</summary>
    public required RuleAction Action { get; init; }

    public CompiledRule Compiled { get; }

    // A rule without a numeric comparison reports 1 as both value and threshold.
    public FraudReason CreateReason(FactSlots slots)
    {
        var (value, threshold) = Compiled.Measure(slots.ViewFor(Compiled)) ?? (1, 1);
        var isMoney = _mayMeasureMoney && MeasuresMoney(slots);
        var text = Named.Rule.Text
            .Replace("{value}", Format(value, isMoney), StringComparison.Ordinal)
            .Replace("{threshold}", Format(threshold, isMoney), StringComparison.Ordinal);
        foreach (var feature in _placeholders)
        {
            text = text.Replace(
                $"{{{feature.Name}}}",
                feature.Type == RuleType.Text ? slots.Texts[feature.Slot] ?? "unknown"
                : double.IsNaN(slots.Numbers[feature.Slot]) ? "unknown"
                : Format(slots.Numbers[feature.Slot], _currency is not null && ReasonFormat.IsMoney(feature.Name)),
                StringComparison.Ordinal);
        }

        // Adding 0.0 removes -0.0, which jsonb cannot store. A result must be identical when it is read back.
        return new FraudReason
        {
            Code = Named.Code,
            Text = text,
            Value = value + 0.0,
            Threshold = threshold + 0.0,
        };
    }

    private string Format(double number, bool isMoney) => isMoney
        ? ReasonFormat.Money(number, _currency!)
        : number.ToString("0.##", CultureInfo.InvariantCulture);

    // A ratio of amounts is not money.
    private bool MeasuresMoney(FactSlots slots) => Compiled.Explain(slots.ViewFor(Compiled)).Conditions
        .FirstOrDefault(one => one is { Holds: true, Value: not null, Threshold: not null })
        is { Features: [var feature] } first
        && ReasonFormat.IsMoney(feature.Name) && !first.Text.Contains('/', StringComparison.Ordinal);
}

/// <summary>The serialized content of a rule set.</summary>
internal sealed record RuleSetContent
{
    /// <summary>The version of the feature definitions.</summary>
    public required string Features { get; init; }

    public required double ReviewAt { get; init; }

    public required double BlockAt { get; init; }

    public required IReadOnlyList<NamedRule> Rules { get; init; }

    /// <summary>
    /// The shop's base currency, used for amounts in reasons. Null in rule sets from earlier releases.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Currency { get; init; }

    /// <summary>The evidence group of each rule, by code. A rule that is not listed forms its own group.</summary>
    /// <remarks>
    /// Null in rule sets from releases in which every rule counted and the score alone could block. These keep their
    /// original behaviour.
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, string>? Evidence { get; init; }
}
