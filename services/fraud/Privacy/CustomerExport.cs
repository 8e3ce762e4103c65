using Ecom.Contracts;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;

namespace Ecom.Fraud.Privacy;

/// <summary>The data that fraud stores about a customer or guest. It names no analyst and no other buyer.</summary>
/// <param name="CustomerId">The customer's current id, or the guest's browser.</param>
/// <param name="Payments">The payments with their automated decisions, oldest first.</param>
/// <param name="Clearances">The clearances, newest first.</param>
/// <param name="Labels">The disputes and verdicts.</param>
/// <param name="Alerts">The alerts that contain one of the payments.</param>
/// <param name="Cases">The cases about the person.</param>
/// <param name="ListEntries">The entries for the person's ids, cards, devices and contact details.</param>
/// <param name="Sightings">Where the customer was seen, such as "Device:d-7".</param>
/// <param name="LegalHolds">What earlier erasures have kept.</param>
internal sealed record CustomerExport(
    string CustomerId,
    IReadOnlyList<CustomerPayment> Payments,
    IReadOnlyList<Clearance> Clearances,
    IReadOnlyList<ExportedLabel> Labels,
    IReadOnlyList<ExportedAlert> Alerts,
    IReadOnlyList<ExportedCase> Cases,
    IReadOnlyList<ExportedListEntry> ListEntries,
    IReadOnlyList<string> Sightings,
    IReadOnlyList<LegalHoldRecord> LegalHolds);

/// <summary>A payment in a customer's export, with its automated decision.</summary>
/// <param name="PaymentId">The payment.</param>
/// <param name="OrderId">Its order, or null.</param>
/// <param name="AttemptedAt">The time of the payment.</param>
/// <param name="BaseAmount">The amount in minor units of the base currency.</param>
/// <param name="Amount">The amount as it was paid.</param>
/// <param name="Succeeded">Whether the bank accepted the payment, or null if that is unknown.</param>
/// <param name="Texts">Its identifiers and the shop's own fields. Personal values are keyed hashes.</param>
/// <param name="LateResult">What the bank reported after the first decision, or null.</param>
/// <param name="Decision">The current decision.</param>
/// <param name="StepUp">Whether a request for 3-D Secure is waiting for its result.</param>
/// <param name="Score">The risk score, from 0 to 1.</param>
/// <param name="Reasons">The rules and model factors that led to the decision, each with a sentence.</param>
/// <param name="DecidedAt">The time of the first decision.</param>
/// <param name="DecidedBy">The version of the rules.</param>
/// <param name="Model">The model's prediction, or null if no model was used.</param>
/// <param name="Revisions">The first decision and each later one, if the bank reported late.</param>
/// <param name="Backfill">Whether the payment was imported, so that the decision had no effect.</param>
internal sealed record CustomerPayment(
    string PaymentId,
    string? OrderId,
    DateTimeOffset AttemptedAt,
    long BaseAmount,
    Money Amount,
    bool? Succeeded,
    IReadOnlyDictionary<string, string> Texts,
    BankResult? LateResult,
    FraudDecision Decision,
    bool StepUp,
    double Score,
    IReadOnlyList<FraudReason> Reasons,
    DateTimeOffset DecidedAt,
    string DecidedBy,
    ModelPrediction? Model,
    IReadOnlyList<DecisionRevision> Revisions,
    bool Backfill)
{
    public static CustomerPayment From(Decision made) => new(
        made.PaymentId, made.OrderId, made.AttemptedAt, made.Amount.BaseAmount, made.Amount, made.Succeeded, made.Texts,
        made.LateResult == BankResult.None ? null : made.LateResult, made.Action, made.StepUp, made.Score,
        made.Reasons, made.DecidedAt, made.DecidedBy, made.Prediction, made.Revisions,
        made.Backfill);
}

/// <summary>A dispute or verdict.</summary>
/// <param name="PaymentId">The payment.</param>
/// <param name="Source">One of dispute, analyst, and maturity (old enough and not disputed).</param>
/// <param name="Fraud">Whether it says that the payment was fraudulent.</param>
/// <param name="Reason">The stated reason. An analyst's is withheld if the case also concerns other people.</param>
/// <param name="KnownAt">When it became known.</param>
internal sealed record ExportedLabel(string PaymentId, string Source, bool Fraud, string? Reason, DateTime KnownAt);

/// <summary>An alert about one of the person's payments.</summary>
/// <param name="AlertId">The alert. It is listed once for each of the payments.</param>
/// <param name="PaymentId">The payment.</param>
/// <param name="CaseId">The alert's case, or null.</param>
/// <param name="State">One of open, confirmed, dismissed and closed.</param>
/// <param name="Outcome">The outcome, or null while the alert is open.</param>
/// <param name="Note">The closing note. It is withheld if the case also concerns other people.</param>
/// <param name="RaisedAt">When the alert was raised.</param>
internal sealed record ExportedAlert(
    Guid AlertId, string PaymentId, Guid? CaseId, string State, string? Outcome, string? Note, DateTime RaisedAt);

/// <summary>A case about the person.</summary>
internal sealed record ExportedCase
{
    public required Guid CaseId { get; init; }

    /// <summary>The case's number in the console.</summary>
    public required long Number { get; init; }

    public required string State { get; init; }

    public string? Outcome { get; init; }

    public required DateTimeOffset OpenedAt { get; init; }

    public DateTimeOffset? ClosedAt { get; init; }

    /// <summary>Whether the case also concerns other people. Its notes are then withheld.</summary>
    public required bool IsShared { get; init; }

    /// <summary>The team's notes and stated reasons, oldest first.</summary>
    public required string[] Notes { get; init; }
}

/// <summary>An entry on a fraud list.</summary>
/// <param name="List">The list's name.</param>
/// <param name="Entity">The kind of value.</param>
/// <param name="Value">The value. Personal values are keyed hashes.</param>
/// <param name="Action">What the list does, or null if only rules use it.</param>
/// <param name="Reason">The stated reason. It is withheld if other people may use the value too.</param>
/// <param name="AddedAt">When the entry was added.</param>
/// <param name="ExpiresAt">When it expires, or null if it never does.</param>
internal sealed record ExportedListEntry(
    string List, string Entity, string Value, string? Action, string? Reason, DateTime AddedAt, DateTime? ExpiresAt);
