using System.Security.Cryptography;
using System.Text.Json;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;

namespace Ecom.Fraud.Rules;

/// <summary>An immutable set of rules. Its result depends only on the rules and the payment's facts.</summary>
internal sealed class RuleSet
{
    // The log-odds of fraud before any evidence: one payment in 400.
    private const double Prior = -6;

    // Evidence is never quite independent, so points give at most 99 %.
    private const double MaxLogOdds = 4.6;

    private readonly PreparedRule[] _rules;
    private readonly RuleSetContent _content;

    /// <param name="content">The rules, which must be valid. See <see cref="RuleDefinitionExtensions"/>.</param>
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
        IsGraded = 2 * _rules.Count(rule => rule.IsGraded) > _rules.Count(rule => rule.Named.Version > 0);
        Json = JsonSerializer.Serialize(_content);
        Version = $"rules-{Convert.ToHexStringLower(
            SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(_content)))[..12]}";
    }

    /// <summary>Whether most rules have points, so that they estimate the risk of every payment.</summary>
    public bool IsGraded { get; }

    /// <summary>A hash that changes with any rule, threshold or feature.</summary>
    public string Version { get; private init; }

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

    /// <summary>Returns the features of the rules that gave reasons against a payment.</summary>
    public IEnumerable<string> GetFeatures(IReadOnlyList<FraudReason> reasons) => _rules
        .Where(rule => reasons.Any(reason => reason.Code == rule.Named.Code && reason.Contribution is not < 0))
        .SelectMany(rule => rule.Features);

    /// <summary>Restores a stored rule set. Returns null if it uses features that no longer exist.</summary>
    public static RuleSet? FromJson(string json, string version)
    {
        var content = JsonSerializer.Deserialize<RuleSetContent>(json)!;
        return content.Rules.All(rule => rule.Rule.Validate(out _).Count == 0)
            ? new RuleSet(content) { Version = version }
            : null;
    }

    /// <summary>Returns a copy with the rule added, replacing any rule with the same code.</summary>
    public RuleSet With(NamedRule rule) => With([rule], []);

    /// <summary>Returns a copy with rules added or replaced, and others removed.</summary>
    public RuleSet With(IEnumerable<NamedRule> added, IEnumerable<NamedRule> removed) =>
        new(_content with { Rules = [.. added.UnionBy(Rules.Except(removed), rule => rule.Code)] });

    /// <summary>Evaluates the rules for a payment.</summary>
    /// <remarks>
    /// Within an evidence group, only the strongest matching rule counts. A high score alone never blocks a payment:
    /// only a blocking rule does. If an allow rule cannot be evaluated, a block becomes a review.
    /// </remarks>
    /// <param name="facts">The payment.</param>
    /// <param name="threshold">The probability from which a review pays. Points that reach it score 0.5.</param>
    public RuleEvaluation Evaluate(PaymentFacts facts, double threshold = 0.5)
    {
        var slots = RuleSchema.ToSlots(facts);
        var (matches, mayBeCleared) = FindMatches(slots);
        var (innocence, points, action) = (1.0, 0.0, RuleAction.Score);
        var reasons = new List<FraudReason>();
        if (facts.Listed.Any(hit => hit.List == LegalHoldQuery.List)
            && !facts.ClearedReasons.Contains(LegalHoldQuery.Reason.Code))
        {
            (innocence, action) = (1 - ReviewAt, RuleAction.Review);
            reasons.Add(LegalHoldQuery.Reason);
        }

        Span<bool> isCounted = stackalloc bool[_rules.Length];
        foreach (var (rule, own) in matches)
        {
            var counts = !isCounted[rule.Evidence];
            isCounted[rule.Evidence] = true;
            innocence *= counts ? 1 - rule.Named.Rule.Weight : 1;
            points += counts ? own : 0;
            action = rule.Action > action ? rule.Action : action;
            if (!rule.IsGraded)
            {
                reasons.Add(rule.CreateReason(slots));
            }
            else if (counts || rule.Action != RuleAction.Score)
            {
                reasons.Add(rule.CreateReason(slots) with { Contribution = counts ? own : 0 });
            }
        }

        var offset = LogOdds.From(threshold);
        var score = 1 - (innocence * (points > 0 ? 1 - LogOdds.ToProbability(Prior + points - offset) : 1));
        var byScore = score >= ReviewAt ? FraudDecision.Review : FraudDecision.Allow;
        var decision = Decide(action, byScore);
        return new RuleEvaluation
        {
            Decision = decision == FraudDecision.Block && mayBeCleared ? FraudDecision.Review : decision,
            Score = score,
            Reasons = [.. reasons.OrderBy(reason => reason.Contribution < 0)],
            Action = action,
            Points = points,
            Probability = LogOdds.ToProbability(
                innocence < 1 ? LogOdds.From(score) + offset : Math.Min(MaxLogOdds, Prior + points)),
            Threshold = LogOdds.ToProbability(LogOdds.From(ReviewAt) + offset),
        };
    }

    // Returns the rules with weights first, and within each kind the strongest first.
    private (IEnumerable<(PreparedRule Rule, double Points)> Matches, bool MayBeCleared) FindMatches(FactSlots slots)
    {
        var found = new List<(PreparedRule Rule, double Points)>();
        var mayBeCleared = false;
        foreach (var rule in _rules)
        {
            if (slots.Evaluate(rule.Compiled) is var matches and not true)
            {
                mayBeCleared |= matches is null && rule.Action == RuleAction.Allow;
                continue;
            }

            var points = rule.GetPoints(slots);
            var hasEffect = !rule.IsGraded || points != 0 || rule.Action != RuleAction.Score;
            if (hasEffect && (points < 0 || !IsSilenced(rule, slots.Facts.ClearedReasons)))
            {
                found.Add((rule, points));
            }
        }

        return (found.OrderBy(one => one.Rule.IsGraded ? -Math.Abs(one.Points) : double.MinValue), mayBeCleared);
    }

    // A cleared rule takes its group with it, or the next strongest rule would report the same evidence.
    private bool IsSilenced(PreparedRule rule, IReadOnlyList<string> cleared)
    {
        if (cleared.Count == 0 || rule.Action == RuleAction.Allow || rule.Named.Version <= 0)
        {
            return false;
        }

        var isModelCleared = rule.ReadsModel && cleared.Contains(ModelReasons.Prefix);
        var isGroupCleared = !rule.IsHardEvidence
            && _rules.Any(other => other.Evidence == rule.Evidence && cleared.Contains(other.Named.Code));
        return cleared.Contains(rule.Named.Code) || isModelCleared || isGroupCleared;
    }

    private static string GetEvidenceGroup(NamedRule rule) =>
        rule.Rule.Group is { } group ? $"group:{group}" : rule.Code;

    private RuleAction GetAction(RuleDefinition rule) =>
        rule.Action < RuleAction.Block && rule.Weight >= BlockAt ? RuleAction.Block : rule.Action;

    private static FraudDecision Decide(RuleAction action, FraudDecision byScore) => action switch
    {
        RuleAction.Allow => FraudDecision.Allow,
        RuleAction.Block => FraudDecision.Block,
        RuleAction.Review when byScore == FraudDecision.Allow => FraudDecision.Review,
        _ => byScore,
    };
}

/// <summary>The serialized content of a rule set.</summary>
internal sealed record RuleSetContent
{
    /// <summary>The version of the feature definitions.</summary>
    public required string Features { get; init; }

    public required double ReviewAt { get; init; }

    public required double BlockAt { get; init; }

    public required IReadOnlyList<NamedRule> Rules { get; init; }

    /// <summary>The shop's base currency, used for amounts in reasons.</summary>
    public string? Currency { get; init; }
}
