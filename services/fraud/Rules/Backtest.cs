using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Rules.Evaluation;

namespace Ecom.Fraud.Rules;

/// <summary>A past payment with its label at the chosen time and its current label.</summary>
internal sealed record PastPayment
{
    public required string PaymentId { get; init; }

    public required DateTimeOffset AttemptedAt { get; init; }

    /// <summary>The amount in minor units of the base currency.</summary>
    public required long BaseAmount { get; init; }

    public required PaymentFacts Facts { get; init; }

    /// <summary>The cost policy of that time, or the current one if the decision names none.</summary>
    public required CostPolicy Policy { get; init; }

    /// <summary>The decision that was made.</summary>
    public required FraudDecision Decision { get; init; }

    /// <summary>The label that had arrived by the chosen time, or null if there was none.</summary>
    public required bool? FraudThen { get; init; }

    /// <summary>The latest label, or null if there is none.</summary>
    public required bool? FraudNow { get; init; }
}

/// <summary>Accumulates the results that a rule version would have had on past payments.</summary>
internal sealed class Backtest(NamedRule rule)
{
    private const int MaxSamples = 20;
    private readonly CompiledRule _condition = ShadowRule.From(rule).Rule;
    private readonly IReadOnlyList<string> _pointFeatures =
        rule.Rule.Points is { } points ? CompiledCondition.CompilePoints(points).Rule!.Features : [];

    private readonly Dictionary<RuleSet, RuleSet> _changed = [];
    private readonly Dictionary<(FraudDecision From, FraudDecision To), DecisionChange> _changes = [];
    private readonly List<BacktestSample> _samples = [];
    private readonly Dictionary<string, long> _notStored = [];
    private LabelCounts _then = new();
    private LabelCounts _now = new();
    private long _matched;
    private long _matchedAmount;
    private long _withoutSet;

    /// <summary>The number of payments evaluated.</summary>
    public long Payments { get; private set; }

    /// <summary>Evaluates a payment and adds it to the totals.</summary>
    /// <param name="payment">The payment.</param>
    /// <param name="decidedBy">The rule set that made the decision, or null if it was not stored.</param>
    public void Add(PastPayment payment, RuleSet? decidedBy)
    {
        var matches = RuleSchema.ToSlots(payment.Facts).Matches(_condition);
        Payments++;
        CountNotStored(payment.Facts);
        _then = _then.With(payment.FraudThen, matches);
        _now = _now.With(payment.FraudNow, matches);
        if (matches)
        {
            _matched++;
            _matchedAmount += payment.BaseAmount;
        }

        var decision = DecideBy(decidedBy, payment);
        if (decision is { } changed && changed != payment.Decision)
        {
            var key = (payment.Decision, changed);
            _changes[key] = _changes.GetValueOrDefault(key, new DecisionChange { From = key.Decision, To = changed })
                .With(payment);
        }

        if (_samples.Count < MaxSamples && (matches || (decision is not null && decision != payment.Decision)))
        {
            _samples.Add(new BacktestSample
            {
                PaymentId = payment.PaymentId,
                AttemptedAt = payment.AttemptedAt,
                Held = matches,
                Decision = payment.Decision,
                WouldBe = decision,
                FraudNow = payment.FraudNow,
            });
        }
    }

    public BacktestResult ToResult() => new()
    {
        Payments = Payments,
        Held = _matched,
        HeldAmount = _matchedAmount,
        KnownThen = _then,
        KnownNow = _now,
        Changes = [.. _changes.Values.OrderBy(change => change.From).ThenBy(change => change.To)],
        WithoutRules = _withoutSet,
        NotStored = _notStored,
        Samples = _samples,
    };

    private void CountNotStored(PaymentFacts facts)
    {
        foreach (var name in _condition.Features.Union(_pointFeatures))
        {
            if (!facts.Vector.ContainsKey(name) && RuleSchema.IsInVector(name))
            {
                _notStored[name] = _notStored.GetValueOrDefault(name) + 1;
            }
        }
    }

    // Uses the rule set of that time with this version replacing or added to it. The stored model prediction is reused.
    private FraudDecision? DecideBy(RuleSet? decidedBy, PastPayment payment)
    {
        if (decidedBy is null)
        {
            _withoutSet++;
            return null;
        }

        if (!_changed.TryGetValue(decidedBy, out var changed))
        {
            _changed[decidedBy] = changed = decidedBy.With(rule);
        }

        return RiskCombiner.Decide(changed, payment.Facts, payment.Policy).Decision;
    }
}
