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
