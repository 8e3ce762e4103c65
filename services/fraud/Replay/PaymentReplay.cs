using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Rings;
using Ecom.Fraud.Rules;

namespace Ecom.Fraud.Replay;

/// <summary>Assesses payments in memory with the same features, rings, rules and model as the service.</summary>
/// <remarks>Not thread-safe. Anonymous visitors are never identified later, and unpaid orders are skipped.</remarks>
/// <param name="config">The rules, model and settings to use.</param>
/// <param name="before">A replay whose counts and baselines this one uses without changing them, or null.</param>
internal sealed class PaymentReplay(ReplayConfig config, PaymentReplay? before = null)
{
    private readonly RingMemory _rings = new(config.Rings);
    private readonly Dictionary<string, ShopEvent> _payments = [];
    private readonly Dictionary<EntityKey, EntityState> _states = [];
    private readonly Dictionary<string, bool> _isPaid = [];
    private readonly BaselineLearner _learner = new();
    private readonly RecentAmountQuery _recent = new();
    private Baselines _baselines = before?._baselines ?? Baselines.Prior;
    private DateTimeOffset _learnAt;

    /// <summary>Processes a message from the ingestion log.</summary>
    /// <returns>The result for a payment that is not imported; otherwise null.</returns>
    public RiskResult? Process(object message)
    {
        switch (message)
        {
            case PaymentAttempted { Backfill: true } imported:
                Observe(imported);
                return null;
            case PaymentAttempted payment:
                return Decide(payment);
            case PaymentDisputed dispute:
                if (Dispute.From(dispute).ClaimsFraud)
                {
                    _learner.Exclude(dispute.PaymentId);
                }

                Count([PaymentVector.ToLabelEvent(
                    _payments[dispute.PaymentId], Dispute.From(dispute).ClaimsFraud, dispute.DisputedAt)]);
                return null;
            case OrderPlaced order when _isPaid.GetValueOrDefault(order.OrderId, true):
                Count(TrustedEvents.From(order));
                return null;
            case OrderChanged change:
                Count(TrustedEvents.From(change));
                return null;
            case OrderRefunded refund:
                Count(ShopEvents.From(refund));
                return null;
            case InteractionsRecorded seen:
                Count(ShopEvents.From(seen));
                return null;
            default:
                return null;
        }
    }

    /// <summary>Counts a payment with its own outcome, and returns its vector.</summary>
    public NamedVector Observe(PaymentAttempted payment)
    {
        var vector = ComputeVector(payment);
        Count(payment, vector, isBlocked: false, isStopped: false);
        return vector;
    }

    /// <summary>Assesses a payment, and evaluates it again if the bank's result arrives later.</summary>
    /// <param name="payment">The payment as it is first seen.</param>
    /// <param name="bank">The result that arrives later, or null if none does.</param>
    /// <param name="afterStepUp">The result after a step-up, or null if the caller cannot step up.</param>
    /// <returns>The last decision, with whether the first one was a step-up.</returns>
    public RiskResult Decide(PaymentAttempted payment, BankResult? bank = null, BankResult? afterStepUp = null)
    {
        var vector = ComputeVector(payment);
        var known = BankResult.From(payment);
        var facts = new PaymentFacts
        {
            Vector = vector,
            Texts = PaymentFacts.GetTexts(payment),
            CanStepUp = afterStepUp is not null && !known.EndsStepUp,
        };
        var first = Evaluate(facts, payment.Amount.BaseAmount);
        var (result, isBlocked) = (first, first.Decision == FraudDecision.Block);

        // A blocked payment never reaches the bank.
        if (!isBlocked && (first.StepUp ? afterStepUp : bank)?.Except(known) is { } late)
        {
            known = known.With(late);
            if (late.CanChange(first))
            {
                var after = Evaluate(late.ApplyTo(facts), payment.Amount.BaseAmount);
                result = ReleasePolicy.Choose(config.Rules, known, first, after);
            }

            payment = payment with
            {
                Succeeded = known.Succeeded,
                Authentication = known.ThreeDsResult,
                CodeCheck = known.CvcResult,
                AddressCheck = known.AvsResult,
                DeclineCode = known.DeclineCode,
            };
        }

        if (result.IsStopped)
        {
            _learner.Exclude(payment.PaymentId);
        }

        Count(payment, vector, isBlocked && payment.Succeeded != false, first.IsStopped);
        return result with { StepUp = first.StepUp };
    }

    private RiskResult Evaluate(PaymentFacts facts, long amount)
    {
        var model = config.Model?.Assess(facts.Vector, config.Costs, amount);
        return RiskCombiner.Decide(config.Rules, facts with { Opinion = model?.Prediction }, config.Costs, model);
    }

    private NamedVector ComputeVector(PaymentAttempted payment)
    {
        // Baselines cover four weeks, so learning them less often than the service does changes little.
        if (before is null && payment.AttemptedAt >= _learnAt)
        {
            (_baselines, _learnAt) = (_learner.Learn(payment.AttemptedAt), payment.AttemptedAt.AddDays(3));
        }

        var attempt = PaymentVector.ToEvent(payment);
        var ring = RingPayment.From(payment, config.Rings) is { } ringPayment ? _rings.Add(ringPayment) : null;
        return PaymentVector.Compute(
            attempt,
            [.. PaymentVector.GetEntities(attempt).Select(GetState)],
            RingFeatures.Compute(ring, config.Rings.Window),
            baselines: _recent.Complete(_baselines));
    }

    private void Count(PaymentAttempted payment, NamedVector vector, bool isBlocked, bool isStopped)
    {
        var attempt = PaymentVector.ToCounted(PaymentVector.ToEvent(payment), vector, isBlocked, isStopped);
        _learner.Add(attempt, vector);
        _recent.Add(attempt);
        Count([attempt]);
        _payments[payment.PaymentId] = attempt;
        if (payment.OrderId is { } order)
        {
            _isPaid[order] = !isBlocked && payment.Succeeded != false;
        }
    }

    private void Count(IEnumerable<ShopEvent> events)
    {
        foreach (var shopEvent in events)
        {
            foreach (var entity in FraudFeatures.Set.GetAffectedEntities(shopEvent))
            {
                GetState(entity).Add(shopEvent);
            }
        }
    }

    // The earlier state of an entity is copied when it is first used.
    private EntityState GetState(EntityKey entity)
    {
        if (!_states.TryGetValue(entity, out var state))
        {
            _states[entity] = state = new EntityState(FraudFeatures.Set, entity.Kind);
            if (before?._states.GetValueOrDefault(entity) is { } earlier)
            {
                state.Merge(earlier);
            }
        }

        return state;
    }
}
