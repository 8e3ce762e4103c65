using System.Security.Cryptography;
using System.Text.Json;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Payments;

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
