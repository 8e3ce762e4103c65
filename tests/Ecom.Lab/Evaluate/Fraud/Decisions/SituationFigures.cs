using Ecom.Simulator.Situations;

namespace Ecom.Lab.Evaluate.Fraud.Decisions;

/// <summary>The decision statistics over all variations of a situation.</summary>
internal sealed record SituationFigures
{
    public required string Situation { get; init; }

    public required bool IsAttack { get; init; }

    /// <summary>The number of evaluated payments in all variations.</summary>
    public required int Payments { get; init; }

    public required double Refused { get; init; }

    public required double Held { get; init; }

    /// <summary>The share of variations in which no payment was held or blocked; null for genuine customers.</summary>
    public double? Missed { get; init; }

    /// <summary>
    /// The median number of the first caught payment, over the variations that were caught; null if none was.
    /// </summary>
    public double? CaughtAt { get; init; }

    /// <summary>The mean loss before detection, or the total loss if undetected, in minor units.</summary>
    public double? Lost { get; init; }

    /// <summary>Share of the payments that passed.</summary>
    public double Allowed => 1 - Refused - Held;

    /// <summary>Aggregates the decisions of all variations.</summary>
    /// <param name="situation">The simulated situation.</param>
    /// <param name="variations">The payments of each variation.</param>
    /// <param name="decisions">Allow, Review or Block by payment.</param>
    public static SituationFigures Create(
        Situation situation,
        IEnumerable<IReadOnlyList<StagedPayment>> variations,
        IReadOnlyDictionary<string, string> decisions)
    {
        StagedPayment[][] scored = [.. variations.Select(all => all.Where(payment => payment.IsEvaluated).ToArray())];
        var made = scored.SelectMany(payments => payments).Select(payment => decisions[payment.PaymentId]).ToArray();
        var figures = new SituationFigures
        {
            Situation = situation.Name,
            IsAttack = situation.IsAttack,
            Payments = made.Length,
            Refused = made.Count(decision => decision == "Block") / (double)made.Length,
            Held = made.Count(decision => decision == "Review") / (double)made.Length,
        };
        if (!situation.IsAttack)
        {
            return figures;
        }

        var passed = scored.Select(payments => payments.TakeWhile(p => decisions[p.PaymentId] == "Allow").ToArray())
            .ToArray();
        var caught = passed.Zip(scored).Where(pair => pair.First.Length < pair.Second.Length)
            .Select(pair => pair.First.Length + 1).Order().ToArray();
        return figures with
        {
            Missed = 1 - (caught.Length / (double)scored.Length),
            CaughtAt = caught.Length == 0 ? null : caught[caught.Length / 2],
            Lost = passed.Average(payments => payments.Where(p => p.Succeeds).Sum(p => (double)p.Amount)),
        };
    }
}
