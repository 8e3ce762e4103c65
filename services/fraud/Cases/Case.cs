using Ecom.Contracts;
using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Cases;

/// <summary>A group of alerts that an analyst investigates together.</summary>
internal sealed record Case
{
    public required Guid CaseId { get; init; }

    /// <summary>The position in the order in which cases were opened. It is the paging cursor.</summary>
    public required long Position { get; init; }

    /// <summary>open, investigating, closed or merged.</summary>
    public required string State { get; init; }

    /// <summary>confirmed_fraud, suspected, false_positive or inconclusive; null until closed.</summary>
    public required string? Outcome { get; init; }

    /// <summary>The highest severity among the case's alerts.</summary>
    public required FraudSeverity Severity { get; init; }

    /// <summary>The number of alerts. <c>GET /v1/alerts?case=</c> lists them.</summary>
    public required int Alerts { get; init; }

    /// <summary>The number of payments in its alerts.</summary>
    public required int Payments { get; init; }

    /// <summary>The total amount of all payments in the base currency, or null if the case has no alerts.</summary>
    public required Money? AmountAtRisk { get; init; }

    /// <summary>
    /// The expected loss of the payments that were not blocked or declined, in minor units of the base currency. Until
    /// the case is closed, alerts that are already resolved do not count.
    /// </summary>
    public required long ExpectedLoss { get; init; }

    /// <summary>
    /// What links the payments of different buyers: card, email, phone, device, address, ip, ipnetwork, bin, or shop
    /// for an attack that reuses nothing. For a counter, it is the feature that it counts per. Null if nothing does.
    /// </summary>
    public required string? LinkedBy { get; init; }

    /// <summary>The leading reason of the payment with the highest score. Null if there is no alert.</summary>
    public required string? Reason { get; init; }

    /// <summary>The number of customers in the ring that the case is about, or null if it is not about one.</summary>
    public required int? RingCustomers { get; init; }

    public required string? CustomerId { get; init; }

    public required string? DeviceId { get; init; }

    public required string? Assignee { get; init; }

    /// <summary>The client that holds the lock, or null if the case is not locked.</summary>
    public required string? LockedBy { get; init; }

    public required DateTimeOffset? LockedUntil { get; init; }

    /// <summary>The end of the snooze. Null if the case is not snoozed or has become more severe since.</summary>
    public required DateTimeOffset? SnoozedUntil { get; init; }

    /// <summary>
    /// The deadline for closing the case, based on its severity. Null once it is closed. Reopening does not extend it.
    /// </summary>
    public required DateTimeOffset? DueAt { get; init; }

    /// <summary>The case that this one was merged into.</summary>
    public required Guid? MergedInto { get; init; }

    /// <summary>The note written when the case was closed.</summary>
    public required string? Note { get; init; }

    /// <summary>
    /// Increases with each change. Send it as If-Match or <c>version</c> to detect concurrent changes.
    /// </summary>
    public required int Version { get; init; }

    public required DateTimeOffset OpenedAt { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }

    public required DateTimeOffset? ClosedAt { get; init; }

    public required string? ClosedBy { get; init; }
}
