namespace Ecom.Lab.Evaluate.Fraud.Decisions;

/// <summary>The decision statistics of several situations. Detection and losses are null for genuine ones.</summary>
internal sealed record SituationFigures
{
    public required string Situation { get; init; }

    public required bool IsAttack { get; init; }

    public required bool IsHeldOut { get; init; }

    /// <summary>The number of evaluated payments.</summary>
    public required int Payments { get; init; }

    /// <summary>The share of payments that were blocked.</summary>
    public required double Refused { get; init; }

    public required double Held { get; init; }

    /// <summary>The share of payments that were stepped up, whatever the decision afterwards.</summary>
    public required double SteppedUp { get; init; }

    public double Allowed => 1 - Refused - Held;

    /// <summary>The share of attacks in which one of the first five payments was stopped.</summary>
    public double? CaughtByFifth { get; init; }

    /// <summary>The share of attacks in which no payment was stopped.</summary>
    public double? Missed { get; init; }

    /// <summary>The median number of the first stopped payment; null if none was stopped.</summary>
    public double? CaughtAt { get; init; }

    /// <summary>The mean loss before detection, or the total loss if undetected, in minor units.</summary>
    public double? Lost { get; init; }

    /// <summary>The mean loss including payments that were allowed after detection, in minor units.</summary>
    public double? LostInTotal { get; init; }

    /// <summary>Returns one row for each family.</summary>
    public static SituationFigures[] ByFamily(IEnumerable<DecidedSituation> situations) =>
        [.. situations.GroupBy(one => one.Family.Name).Select(family => Create(family.Key, [.. family]))];

    /// <summary>Aggregates situations that are either all genuine or all attacks.</summary>
    public static SituationFigures Create(string name, IReadOnlyList<DecidedSituation> situations)
    {
        var payments = situations.SelectMany(one => one.Payments).ToArray();
        var figures = new SituationFigures
        {
            Situation = name,
            IsAttack = situations[0].Family.IsAttack,
            IsHeldOut = situations[0].Family.IsHeldOut,
            Payments = payments.Length,
            Refused = payments.Average(payment => payment.Decision == "Block" ? 1 : 0),
            Held = payments.Average(payment => payment.Decision == "Review" ? 1 : 0),
            SteppedUp = payments.Average(payment => payment.SteppedUp ? 1 : 0),
        };
        var caught = situations.Where(one => one.Payments.Any(payment => payment.IsStopped))
            .Select(one => one.BeforeDetection.Count() + 1).Order().ToArray();
        return !figures.IsAttack ? figures : figures with
        {
            CaughtByFifth = situations.Average(one => one.IsCaughtByFifth ? 1 : 0),
            Missed = 1 - (caught.Length / (double)situations.Count),
            CaughtAt = caught.Length == 0 ? null : caught[caught.Length / 2],
            Lost = situations.Average(one => one.BeforeDetection.Sum(payment => payment.Paid)),
            LostInTotal = situations.Average(one => one.Payments.Sum(payment => payment.Paid)),
        };
    }
}
