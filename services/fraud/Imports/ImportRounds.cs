using Ecom.Features;
using Ecom.Fraud.Payments;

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
    private const int MostPayments = 64;
    private const int MostSteps = 2_000;

    private readonly List<IReadOnlyList<ImportStep>> _rounds = [];
    private readonly HashSet<string> _payments = [];
    private readonly HashSet<EntityKey> _paying = [];
    private readonly HashSet<EntityKey> _awaited = [];
    private List<ImportStep> _round = [];
    private List<ImportStep> _next = [];

    private ImportRounds()
    {
    }

    /// <param name="steps">
    /// The steps in any order. Steps with the same time keep their order, except that payments come first.
    /// </param>
    /// <param name="set">The features being counted.</param>
    public static IReadOnlyList<IReadOnlyList<ImportStep>> Of(IEnumerable<ImportStep> steps, FeatureSet set)
    {
        var cut = new ImportRounds();
        foreach (var step in steps.OrderBy(step => step.AtMs).ThenBy(step => step.Payment is null))
        {
            cut.Add(step, set);
        }

        return [.. cut._rounds.Append(cut._round).Append(cut._next).Where(round => round.Count > 0)];
    }

    private void Add(ImportStep step, FeatureSet set)
    {
        // A dispute changes entities that most payments share, such as the e-mail domain.
        if (_round.Count + _next.Count >= MostSteps || (step.Dispute is not null && _payments.Count > 0))
        {
            EndRound();
        }

        if (step.Payment is { } pending)
        {
            // A customer's state includes the state of their browser.
            EntityKey[] own = pending.Event.Anonymous is { } browser
                ? [.. PaymentVector.LockedOf(pending.Event), new EntityKey(EntityKind.Visitor, browser)]
                : [.. PaymentVector.LockedOf(pending.Event)];
            if (_payments.Count == MostPayments || _payments.Contains(pending.Payment.PaymentId)
                || _paying.Overlaps(own) || _awaited.Overlaps(own))
            {
                EndRound();
            }

            _payments.Add(pending.Payment.PaymentId);
            _paying.UnionWith(own);
        }

        EntityKey[] touched = [.. step.Events.SelectMany(set.Touched)];
        if (_paying.Overlaps(touched))
        {
            _awaited.UnionWith(touched);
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
        _paying.Clear();
        _awaited.Clear();
    }
}
