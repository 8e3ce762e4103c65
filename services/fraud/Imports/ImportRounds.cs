using Ecom.Features;
using Ecom.Fraud.Features;

namespace Ecom.Fraud.Imports;

/// <summary>
/// Splits an imported history into rounds that give the same result as processing its steps one at a time.
/// </summary>
/// <remarks>
/// A round first counts its events and disputes, then assesses its payments together. An event that follows a payment
/// of the same customer, device or address is therefore deferred to the next round. A payment starts a new round if it
/// depends on such an event or shares an entity with an earlier payment. A customer's other browsers and rings are not
/// considered.
/// </remarks>
internal sealed class ImportRounds
{
    private const int MaxPayments = 64;
    private const int MaxSteps = 2_000;

    private readonly List<IReadOnlyList<ImportStep>> _rounds = [];
    private readonly HashSet<string> _payments = [];
    private readonly HashSet<long> _locks = [];
    private readonly HashSet<EntityKey> _paymentEntities = [];
    private readonly HashSet<EntityKey> _deferredEntities = [];
    private List<ImportStep> _round = [];
    private List<ImportStep> _next = [];

    private ImportRounds()
    {
    }

    /// <param name="steps">
    /// The steps in any order. Steps with the same time keep their order, except that payments come first.
    /// </param>
    /// <param name="set">The features being counted.</param>
    public static IReadOnlyList<IReadOnlyList<ImportStep>> Split(IEnumerable<ImportStep> steps, FeatureSet set)
    {
        var splitter = new ImportRounds();
        foreach (var step in steps.OrderBy(step => step.AtMs).ThenBy(step => step.Payment is null))
        {
            splitter.Add(step, set);
        }

        return [.. splitter._rounds.Append(splitter._round).Append(splitter._next).Where(round => round.Count > 0)];
    }

    private void Add(ImportStep step, FeatureSet set)
    {
        // A dispute changes entities that most payments share, such as the e-mail domain.
        if (_round.Count + _next.Count >= MaxSteps || (step.Dispute is not null && _payments.Count > 0))
        {
            EndRound();
        }

        if (step.Payment is { } pending)
        {
            // A customer's state includes the state of their browser.
            EntityKey[] own = pending.Event.Anonymous is { } browser
                ? [.. PaymentVector.GetLockKeys(pending.Event), new EntityKey(EntityKind.Visitor, browser)]
                : [.. PaymentVector.GetLockKeys(pending.Event)];
            if (_payments.Count == MaxPayments || _locks.Overlaps(pending.LockKeys)
                || _paymentEntities.Overlaps(own) || _deferredEntities.Overlaps(own))
            {
                EndRound();
            }

            _payments.Add(pending.Payment.PaymentId);
            _locks.UnionWith(pending.LockKeys);
            _paymentEntities.UnionWith(own);
        }

        EntityKey[] affected = [.. step.Events.SelectMany(set.GetAffectedEntities)];
        if (_paymentEntities.Overlaps(affected))
        {
            _deferredEntities.UnionWith(affected);
            _next.Add(step);
        }
        else
        {
            _round.Add(step);
        }
    }

    private void EndRound()
    {
        _rounds.Add(_round);
        (_round, _next) = (_next, []);
        _payments.Clear();
        _locks.Clear();
        _paymentEntities.Clear();
        _deferredEntities.Clear();
    }
}
