using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Payments;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rings;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;
using Ecom.Fraud.Storage;

namespace Ecom.Fraud.Replay;

/// <summary>Assesses payments in memory with the same features, rings, rules and model as the service.</summary>
/// <remarks>Not thread-safe. Anonymous visitors are never identified later.</remarks>
/// <param name="judges">The rules, model and settings to use.</param>
/// <param name="before">The shop's existing state, which is not modified, or null for none.</param>
internal sealed class PaymentReplay(ReplayJudges judges, FeatureMemory? before = null)
{
    private readonly RingMemory _rings = new(judges.Rings);
    private readonly Dictionary<string, ShopEvent> _payments = [];

    /// <summary>The state built from the processed messages.</summary>
    public FeatureMemory Memory { get; } = new(FraudFeatures.Set);

    /// <summary>Processes a message from the ingestion log.</summary>
    /// <returns>The result for a payment that is not imported; otherwise null.</returns>
    public Verdict? Take(object message)
    {
        switch (message)
        {
            case PaymentAttempted payment:
                return Decide(payment);
            case PaymentDisputed dispute:
                Count([PaymentVector.LabelOf(
                    _payments[dispute.PaymentId], LabelStore.IsFraud(dispute), dispute.DisputedAt)]);
                return null;
            case OrderPlaced order:
                Count(ShopEvents.From(order));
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

    private Verdict? Decide(PaymentAttempted payment)
    {
        var tried = PaymentVector.EventOf(payment);
        var ring = RingPayment.Of(payment, judges.Rings) is { } tied ? _rings.Add(tied) : null;
        var verdict = payment.Backfill ? null : Judge(payment, tried, ring);

        // A blocked payment never reaches the bank, so it has no outcome.
        Count([verdict?.Decision == FraudDecision.Block ? tried with { Succeeded = null } : tried]);
        _payments[payment.PaymentId] = tried;
        return verdict;
    }

    private Verdict Judge(PaymentAttempted payment, ShopEvent tried, RingPlan? ring)
    {
        var vector = PaymentVector.Of(
            tried,
            [.. PaymentVector.EntitiesOf(tried).Select(Find).OfType<EntityState>()],
            RingFeatures.Of(ring, judges.Rings.Window));
        var opinion = judges.Model?.Assess(vector, judges.Costs, payment.Amount.BaseAmount);
        var facts = new PaymentFacts
        {
            Vector = vector,
            Texts = PaymentFacts.TextsOf(payment),
            Opinion = opinion?.Opinion,
        };
        return Judgement.Of(judges.Rules.Judge(facts), opinion);
    }

    private EntityState? Find(EntityKey entity)
    {
        var (old, own) = (before?.Find(entity), Memory.Find(entity));
        if (old is null || own is null)
        {
            return own ?? old;
        }

        var whole = new EntityState(FraudFeatures.Set, entity.Kind);
        whole.Merge(old);
        whole.Merge(own);
        return whole;
    }
}
