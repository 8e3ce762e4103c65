namespace Ecom.Lab.Bench.Faults;

/// <summary>
/// Compares the decisions of a system with injected faults with those of a clean run on the same stream.
/// </summary>
internal sealed record DecisionComparison
{
    /// <summary>The maximum share of decisions that may differ without being marked as degraded.</summary>
    public const double MaxChangedShare = 0.001;

    private const int Examples = 6;

    /// <summary>Payments that both decided.</summary>
    public required int Payments { get; init; }

    /// <summary>The number of these payments with a different decision.</summary>
    public required int Changed { get; init; }

    /// <summary>The number of differing decisions marked as degraded, as during a Redis rebuild.</summary>
    public required int Degraded { get; init; }

    /// <summary>Descriptions of some differing decisions, with those that are not degraded first.</summary>
    public required IReadOnlyList<string> Lines { get; init; }

    /// <summary>The maximum number of differing decisions that are not degraded.</summary>
    public int MaxChanged => (int)(MaxChangedShare * Payments);

    /// <summary>Whether the differences are within the limit. False if there was nothing to compare.</summary>
    public bool IsClose => Payments > 0 && Changed - Degraded <= MaxChanged;

    /// <summary>Compares decisions by payment, excluding probe requests.</summary>
    public static DecisionComparison Create(
        IReadOnlyList<StoredDecision> broken, IReadOnlyList<StoredDecision> clean)
    {
        var expected = clean.ToDictionary(decision => decision.PaymentId);
        var both = broken
            .Where(decision => !decision.PaymentId.StartsWith(Probes.Prefix, StringComparison.Ordinal))
            .Where(decision => expected.ContainsKey(decision.PaymentId))
            .Select(decision => (Was: decision, WouldBe: expected[decision.PaymentId]))
            .ToList();
        var changed = both.Where(pair => pair.Was.Decision != pair.WouldBe.Decision).ToList();
        return new DecisionComparison
        {
            Payments = both.Count,
            Changed = changed.Count,
            Degraded = changed.Count(pair => pair.Was.Degraded),
            Lines =
            [
                .. changed.OrderBy(pair => pair.Was.Degraded).Take(Examples).Select(pair =>
                    $"changed: {pair.Was.PaymentId} is {pair.Was.Decision}{(pair.Was.Degraded ? " (degraded)" : "")}, "
                    + $"on a whole system {pair.WouldBe.Decision}"),
            ],
        };
    }
}
