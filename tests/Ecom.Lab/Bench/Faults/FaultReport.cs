namespace Ecom.Lab.Bench.Faults;

/// <summary>The result of a fault injection run.</summary>
internal sealed record FaultReport
{
    public required IReadOnlyList<FaultOutcome> Faults { get; init; }

    public required Findings Findings { get; init; }

    public required int Events { get; init; }

    public required int Rejected { get; init; }

    /// <summary>The number of retried requests.</summary>
    public required int Retries { get; init; }

    /// <summary>Bus messages that were delivered several times.</summary>
    public required int Messages { get; init; }

    public required double Seconds { get; init; }

    /// <summary>All decisions, including those on probe requests.</summary>
    public required IReadOnlyList<StoredDecision> Decisions { get; init; }

    /// <summary>The comparison with a clean run; null if none was requested.</summary>
    public DecisionComparison? Comparison { get; init; }

    public bool IsClean =>
        Findings.IsClean && Faults.All(fault => fault.Failure is null) && Comparison?.IsClose != false;
}
