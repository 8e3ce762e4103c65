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
using Ecom.Fraud.Scoring;

namespace Ecom.Fraud.Replay;

/// <summary>Assesses payments in memory with the same features, rings, rules and model as the service.</summary>
/// <remarks>Not thread-safe. Anonymous visitors are never identified later.</remarks>
/// <param name="config">The rules, model and settings to use.</param>
/// <param name="before">The shop's existing state, which is not modified, or null for none.</param>
internal sealed class PaymentReplay(ReplayConfig config, FeatureMemory? before = null)
{
    private readonly RingMemory _rings = new(config.Rings);
    private readonly Dictionary<string, ShopEvent> _payments = [];

    /// <summary>The state built from the processed messages.</summary>
    public FeatureMemory Memory { get; } = new(FraudFeatures.Set);

    /// <summary>Processes a message from the ingestion log.</summary>
    /// <returns>The result for a payment that is not imported; otherwise null.</returns>
    public RiskResult? Process(object message)
    {
        switch (message)
        {
            case PaymentAttempted payment:
                return Decide(payment);
            case PaymentDisputed dispute:
                Count([PaymentVector.ToLabelEvent(
                    _payments[dispute.PaymentId], LabelStore.IsFraud(dispute), dispute.DisputedAt)]);
                return null;
            case OrderPlaced order:
                Count(ShopEvents.From(order));
                return null;
            case OrderChanged change:
                Count(ShopEvents.From(change));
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

    private void Count(IEnumerable<ShopEvent> events)
    {
        foreach (var shopEvent in events)
        {
            Memory.Add(shopEvent);
        }
    }

    private RiskResult? Decide(PaymentAttempted payment)
    {
        var attempt = PaymentVector.ToEvent(payment);
        var ring = RingPayment.From(payment, config.Rings) is { } ringPayment ? _rings.Add(ringPayment) : null;
        var result = payment.Backfill ? null : Evaluate(payment, attempt, ring);

        // A blocked payment never reaches the bank, so it has no outcome.
        Count([result?.Decision == FraudDecision.Block ? attempt with { Succeeded = null } : attempt]);
        _payments[payment.PaymentId] = attempt;
        return result;
    }

    private RiskResult Evaluate(PaymentAttempted payment, ShopEvent attempt, RingPlan? ring)
    {
        var vector = PaymentVector.Compute(
            attempt,
            [.. PaymentVector.GetEntities(attempt).Select(Find).OfType<EntityState>()],
            RingFeatures.Compute(ring, config.Rings.Window));
        var assessment = config.Model?.Assess(vector, config.Costs, payment.Amount.BaseAmount);
        var facts = new PaymentFacts
        {
            Vector = vector,
            Texts = PaymentFacts.GetTexts(payment),
            Opinion = assessment?.Prediction,
        };
        return RiskCombiner.Decide(config.Rules, facts, config.Costs, assessment);
    }

    private EntityState? Find(EntityKey entity)
    {
        var (old, own) = (before?.Find(entity), Memory.Find(entity));
        if (old is null || own is null)
        {
            return own ?? old;
        }

        var merged = new EntityState(FraudFeatures.Set, entity.Kind);
        merged.Merge(old);
        merged.Merge(own);
        return merged;
    }
}
