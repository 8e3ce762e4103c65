using Ecom.Contracts;
using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Cases;

/// <summary>A case: alerts that one person works on together.</summary>
internal sealed record Case
{
    public required Guid CaseId { get; init; }

    /// <summary>Where it stands in the order of opening: the cursor.</summary>
    public required long Position { get; init; }

    /// <summary>open, investigating, closed or merged.</summary>
    public required string State { get; init; }

    /// <summary>confirmed_fraud, suspected, false_positive or inconclusive; null until closed.</summary>
    public required string? Outcome { get; init; }

    /// <summary>The highest of its alerts.</summary>
    public required FraudSeverity Severity { get; init; }

    /// <summary>How many; <c>GET /v1/alerts?case=</c> lists them.</summary>
    public required int Alerts { get; init; }

    /// <summary>The number of payments in its alerts.</summary>
    public required int Payments { get; init; }

    /// <summary>Over all payments, in the base currency; null without alerts.</summary>
    public required Money? AmountAtRisk { get; init; }

    public required string? CustomerId { get; init; }

    public required string? DeviceId { get; init; }

    public required string? Assignee { get; init; }

    /// <summary>Client that has it locked; null if nobody.</summary>
    public required string? LockedBy { get; init; }

    public required DateTimeOffset? LockedUntil { get; init; }

    /// <summary>Put off until then; null if not, or if it has become more severe since.</summary>
    public required DateTimeOffset? SnoozedUntil { get; init; }

    /// <summary>When it must be closed, by its severity; null if it is. A reopened case is due as it was.</summary>
    public required DateTimeOffset? DueAt { get; init; }

    /// <summary>The case that this one was merged into.</summary>
    public required Guid? MergedInto { get; init; }

    /// <summary>What was written when it was closed.</summary>
    public required string? Note { get; init; }

    /// <summary>Rises with each change; send it back as If-Match or <c>version</c> to change what you saw.</summary>
    public required int Version { get; init; }

    public required DateTimeOffset OpenedAt { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }

    public required DateTimeOffset? ClosedAt { get; init; }

    public required string? ClosedBy { get; init; }
}
