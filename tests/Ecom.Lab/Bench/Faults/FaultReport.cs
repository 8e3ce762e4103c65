namespace Ecom.Lab.Bench.Faults;

/// <summary>What a run of faults came to.</summary>
internal sealed record FaultReport
{
    public required IReadOnlyList<FaultOutcome> Faults { get; init; }

    public required Findings Findings { get; init; }

    public required int Events { get; init; }

    public required int Rejected { get; init; }

    /// <summary>Requests that got no answer at first.</summary>
    public required int Retries { get; init; }

    /// <summary>Bus messages that were delivered several times.</summary>
    public required int Messages { get; init; }

    public required double Seconds { get; init; }

    /// <summary>All of them, those on probes' questions too.</summary>
    public required IReadOnlyList<StoredDecision> Decisions { get; init; }

    /// <summary>Null if no clean run was asked for.</summary>
    public DecisionComparison? Comparison { get; init; }

    public bool IsClean =>
        Findings.IsClean && Faults.All(fault => fault.Failure is null) && Comparison?.IsClose != false;
}
