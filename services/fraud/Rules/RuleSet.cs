using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Scoring;
using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;

namespace Ecom.Fraud.Rules;

/// <summary>The rules in force at some time, and their judgement of a payment: a pure function of both.</summary>
internal sealed class RuleSet
{
    private readonly ReadyRule[] _rules;
    private readonly int _evidenceCount;
    private readonly RuleSetContent _content;

    /// <param name="content">Rules that compile: see <see cref="RuleDefinition.Problems"/>.</param>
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
        string[] evidence = [.. _content.Rules.Select(EvidenceOf).Distinct()];
        _rules =
        [
            .. _content.Rules.Select(rule => new ReadyRule(rule, _content.Currency)
            {
                Evidence = Array.IndexOf(evidence, EvidenceOf(rule)),
                Action = ActionOf(rule.Rule),
            }),
        ];
        _evidenceCount = evidence.Length;
        Json = JsonSerializer.Serialize(_content);
        Version = $"rules-{Convert.ToHexStringLower(
            SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(_content)))[..12]}";
    }

    /// <summary>Changes with any rule, threshold or feature.</summary>
    public string Version { get; }

    /// <summary>All that it is made of: <see cref="OfJson"/> makes the same again.</summary>
    public string Json { get; }

    /// <summary>The rules that are used: those that allow first, then the strongest.</summary>
    public IReadOnlyList<NamedRule> Rules => _content.Rules;

    /// <summary>ISO 4217 code of the amounts in what rules say.</summary>
    public string? Currency => _content.Currency;

    /// <summary>The score from which a person looks at a payment.</summary>
    public double ReviewAt => _content.ReviewAt;

    /// <summary>The weight from which a rule refuses by itself, whatever its action.</summary>
    public double BlockAt => _content.BlockAt;

    /// <summary>A stored set; null if features that it names are no longer there.</summary>
    public static RuleSet? OfJson(string json)
    {
        var content = JsonSerializer.Deserialize<RuleSetContent>(json)!;
        return content.Rules.All(rule => rule.Rule.Problems(out _).Count == 0) ? new RuleSet(content) : null;
    }

    /// <summary>The same set with one rule instead of the one of its code, or in addition.</summary>
    public RuleSet With(NamedRule rule) =>
        new(_content with { Rules = [.. Rules.Where(other => other.Code != rule.Code), rule] });

    /// <summary>Judges a payment.</summary>
    /// <remarks>
    /// Of rules that are evidence of the same only the strongest counts. However much speaks against a payment, it is
    /// refused only by a rule that says so.
    /// </remarks>
    public Verdict Judge(PaymentFacts facts)
    {
        var slots = RuleSchema.SlotsOf(facts);
        var innocence = 1.0;
        var action = RuleAction.Score;
        var reasons = new List<FraudReason>();
        Span<bool> isCounted = stackalloc bool[_evidenceCount];
        foreach (var rule in _rules)
        {
            if (!rule.Compiled.Holds(slots.ViewFor(rule.Compiled)))
            {
                continue;
            }

            // The strongest comes first.
            innocence *= isCounted[rule.Evidence] ? 1 : 1 - rule.Named.Rule.Weight;
            isCounted[rule.Evidence] = true;
            action = rule.Action > action ? rule.Action : action;
            reasons.Add(rule.ReasonFor(slots));
        }

        var score = 1 - innocence;
        var byScore = score >= BlockAt && _content.Evidence is null ? FraudDecision.Block
            : score >= ReviewAt ? FraudDecision.Review
            : FraudDecision.Allow;
        return new Verdict(Decide(action, byScore), score, reasons) { IsCleared = action == RuleAction.Allow };
    }

    private string EvidenceOf(NamedRule rule) => _content.Evidence?.GetValueOrDefault(rule.Code) ?? rule.Code;

    private RuleAction ActionOf(RuleDefinition rule) =>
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

/// <summary>A rule of a set, compiled, and the reason that it gives when it holds.</summary>
internal sealed class ReadyRule
{
    // What the sentence to people has in braces besides value and threshold.
    private readonly FeatureSlot[] _named;
    private readonly string? _currency;
    private readonly bool _mayMeasureMoney;

    public ReadyRule(NamedRule rule, string? currency)
    {
        Named = rule;
        Compiled = rule.Rule.Problems(out var compiled).Count == 0 && compiled is not null
            ? compiled
            : throw new ArgumentException($"The rule {rule.Name} is wrong.", nameof(rule));
        _named =
        [
            .. RuleSchema.Language.Schema.Features.Where(feature =>
                rule.Rule.Text.Contains($"{{{feature.Name}}}", StringComparison.Ordinal)),
        ];
        _currency = currency;
        _mayMeasureMoney = currency is not null && Compiled.Features.Any(Words.IsMoney);
    }

    public NamedRule Named { get; }

    /// <summary>Number of what it is evidence of.</summary>
    public required int Evidence { get; init; }

    /// <summary>What it does, its weight considered.</summary>
    public required RuleAction Action { get; init; }

    public CompiledRule Compiled { get; }

    // A rule without a comparison of numbers says 1 of 1: it holds.
    public FraudReason ReasonFor(FactSlots slots)
    {
        var (value, threshold) = Compiled.Measure(slots.ViewFor(Compiled)) ?? (1, 1);
        var isMoney = _mayMeasureMoney && MeasuresMoney(slots);
        var text = Named.Rule.Text
            .Replace("{value}", Shown(value, isMoney), StringComparison.Ordinal)
            .Replace("{threshold}", Shown(threshold, isMoney), StringComparison.Ordinal);
        foreach (var feature in _named)
        {
            text = text.Replace(
                $"{{{feature.Name}}}",
                feature.Type == RuleType.Text ? slots.Texts[feature.Slot] ?? "unknown"
                : double.IsNaN(slots.Numbers[feature.Slot]) ? "unknown"
                : Shown(slots.Numbers[feature.Slot], _currency is not null && Words.IsMoney(feature.Name)),
                StringComparison.Ordinal);
        }

        // jsonb knows no -0.0, and a judgement must be the same when it is read again.
        return new FraudReason
        {
            Code = Named.Code,
            Text = text,
            Value = value + 0.0,
            Threshold = threshold + 0.0,
        };
    }

    private string Shown(double number, bool isMoney) => isMoney
        ? Words.Money(number, _currency!)
        : number.ToString("0.##", CultureInfo.InvariantCulture);

    // A quotient of amounts is none.
    private bool MeasuresMoney(FactSlots slots) => Compiled.Explain(slots.ViewFor(Compiled)).Conditions
        .FirstOrDefault(one => one is { Holds: true, Value: not null, Threshold: not null })
        is { Features: [var feature] } first
        && Words.IsMoney(feature.Name) && !first.Text.Contains('/', StringComparison.Ordinal);
}

/// <summary>What a set of rules is made of.</summary>
internal sealed record RuleSetContent
{
    /// <summary>Version of the feature definitions.</summary>
    public required string Features { get; init; }

    public required double ReviewAt { get; init; }

    public required double BlockAt { get; init; }

    public required IReadOnlyList<NamedRule> Rules { get; init; }

    /// <summary>The shop's base currency, in which reasons name amounts; null in sets of earlier releases.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Currency { get; init; }

    /// <summary>What rules are evidence of, by code; a rule that is not named stands for itself.</summary>
    /// <remarks>
    /// Null in stored sets of releases where every rule counted and the score alone could refuse: they judge as they
    /// did.
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, string>? Evidence { get; init; }
}
