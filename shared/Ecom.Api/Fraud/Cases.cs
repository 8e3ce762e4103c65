using Ecom.Contracts;
using Ecom.Contracts.Fraud;

namespace Ecom.Api.Fraud;

/// <summary>A group of alerts that an analyst investigates together.</summary>
public sealed record Case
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

/// <summary>A change to a case, as delivered to streams and webhooks.</summary>
public sealed record CaseEvent
{
    public required Guid CaseId { get; init; }

    public required int Version { get; init; }

    /// <summary>The change: opened, joined, or an action such as assign or close.</summary>
    public required string Change { get; init; }

    public required string State { get; init; }

    public string? Outcome { get; init; }

    /// <summary>The payments to which the outcome applies, when the case is closed.</summary>
    public IReadOnlyList<FraudPayment>? Payments { get; init; }

    public string? Assignee { get; init; }

    /// <summary>The alert that opened or joined the case.</summary>
    public Guid? AlertId { get; init; }

    /// <summary>The other case of a merge.</summary>
    public Guid? OtherCaseId { get; init; }

    /// <summary>The reason or note given with the change.</summary>
    public string? Text { get; init; }

    public DateTimeOffset? Until { get; init; }

    public string? By { get; init; }

    public required DateTimeOffset At { get; init; }
}

/// <summary>A note on a case.</summary>
public sealed record CaseNote
{
    /// <summary>The position of the note in the order of writing.</summary>
    public required long Position { get; init; }

    public required string Author { get; init; }

    public required string Body { get; init; }

    public required DateTimeOffset At { get; init; }
}

/// <summary>The result for one case of a bulk request.</summary>
public sealed record BulkItem
{
    public required Guid CaseId { get; init; }

    /// <summary>One of done, notFound, stale, refused or locked.</summary>
    public required ChangeResult Result { get; init; }

    /// <summary>The reason why the action was not applied, or null if it was.</summary>
    public required string? Why { get; init; }

    /// <summary>The current state of the case, or null if it does not exist.</summary>
    public required Case? Current { get; init; }
}

/// <summary>The result of a request to change an alert or case.</summary>
public enum ChangeResult
{
    /// <summary>The change was applied, or had been applied already.</summary>
    Done,

    NotFound,

    /// <summary>The resource has changed since the expected version.</summary>
    Stale,

    /// <summary>The resource's state does not allow the change.</summary>
    Refused,

    /// <summary>Another client holds the lock.</summary>
    Locked,
}

/// <summary>Today's review budget, and how far it reaches when cases are ranked by expected loss.</summary>
public sealed record DailyBudget
{
    /// <summary>The number of cases that the team can review in a day.</summary>
    public required int ReviewsPerDay { get; init; }

    /// <summary>The number of cases that were closed today, in the shop's time zone.</summary>
    public required long Used { get; init; }

    /// <summary>The number of waiting cases that fit into the rest of the budget.</summary>
    public required long Within { get; init; }

    /// <summary>The expected loss of those cases, in minor units of the base currency.</summary>
    public required long WithinExpectedLoss { get; init; }

    /// <summary>The number of waiting cases beyond the budget. They stay in the queue.</summary>
    public required long Beyond { get; init; }

    /// <summary>The expected loss of the cases beyond the budget, in minor units of the base currency.</summary>
    public required long BeyondExpectedLoss { get; init; }

    /// <summary>
    /// What a review must be expected to save before a payment of low risk is held, in minor units of the base
    /// currency. It is 0 while the budget suffices.
    /// </summary>
    public double MinReviewGain { get; init; }
}

/// <summary>The totals of the cases that are open or being investigated.</summary>
public sealed record QueueTotals
{
    /// <summary>The number of cases that are not snoozed.</summary>
    public required long Waiting { get; init; }

    /// <summary>The number of snoozed cases.</summary>
    public required long Snoozed { get; init; }

    /// <summary>The number of cases that are past their deadline.</summary>
    public required long Overdue { get; init; }

    /// <summary>The number of waiting cases that are assigned to the caller.</summary>
    public required long Mine { get; init; }

    /// <summary>The amount of the waiting cases' payments, in minor units of the base currency.</summary>
    public required long AmountAtRisk { get; init; }
}
