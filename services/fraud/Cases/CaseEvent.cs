namespace Ecom.Fraud.Cases;

/// <summary>What happened to a case, as streams and webhooks get it.</summary>
internal sealed record CaseEvent
{
    public required Guid CaseId { get; init; }

    public required int Version { get; init; }

    /// <summary>opened, joined, or what was done: <see cref="CaseAction"/>.</summary>
    public required string Change { get; init; }

    public required string State { get; init; }

    public string? Outcome { get; init; }

    public string? Assignee { get; init; }

    /// <summary>The alert that opened or joined it.</summary>
    public Guid? AlertId { get; init; }

    /// <summary>The case that it was merged with.</summary>
    public Guid? OtherCaseId { get; init; }

    /// <summary>Reason, note or remark.</summary>
    public string? Text { get; init; }

    public DateTimeOffset? Until { get; init; }

    public string? By { get; init; }

    public required DateTimeOffset At { get; init; }
}
