using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Cases;

/// <summary>A change to a case, as delivered to streams and webhooks.</summary>
internal sealed record CaseEvent
{
    public required Guid CaseId { get; init; }

    public required int Version { get; init; }

    /// <summary>The change: opened, joined, or one of <see cref="CaseAction"/>.</summary>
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

    public static CaseEvent From(CaseRow row, CaseCommand command, string by, DateTimeOffset now) => new()
    {
        CaseId = row.CaseId,
        Version = row.Version,
        Change = command.Action,
        State = row.State,
        Outcome = row.Outcome,
        Assignee = row.Assignee,
        Text = command.Text,
        Until = command.Until,
        By = by,
        At = now,
    };

    public static CaseEvent FromMerge(CaseRow row, Guid into, Guid other, string by, DateTimeOffset now) => new()
    {
        CaseId = row.CaseId,
        Version = row.Version + 1,
        Change = CaseAction.Merge,
        State = row.CaseId == into ? row.State : CaseState.Merged,
        OtherCaseId = row.CaseId == into ? other : into,
        By = by,
        At = now,
    };
}
