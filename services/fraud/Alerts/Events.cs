namespace Ecom.Fraud.Alerts;

/// <summary>An alert or case event as it is added to the log.</summary>
internal record NewEvent
{
    /// <summary>The event id, which is also the message id on the exchange.</summary>
    public required Guid EventId { get; init; }

    public Guid? AlertId { get; init; }

    public Guid? CaseId { get; init; }

    /// <summary>One of <see cref="EventKinds"/>, such as "alert.raised" or "case.closed".</summary>
    public required string Kind { get; init; }

    /// <summary>The version of the alert or case after the event.</summary>
    public required int Version { get; init; }

    /// <summary>The message as JSON.</summary>
    public required string Body { get; init; }

    /// <summary>The message type on the exchange, or null if the event is not published there.</summary>
    public string? MessageType { get; init; }

    public string? RoutingKey { get; init; }

    /// <summary>The API client that caused the event, or null if a payment caused it.</summary>
    public string? MadeBy { get; init; }

    public string? TraceParent { get; init; }

    public required DateTimeOffset At { get; init; }
}

/// <summary>A stored event with its position in the log.</summary>
internal sealed record LoggedEvent : NewEvent
{
    public required long Position { get; init; }
}

/// <summary>The event names used by streams and webhooks.</summary>
internal static class EventKinds
{
    public const string AlertRaised = "alert.raised";
    public const string AlertUpdated = "alert.updated";
    public const string AlertEscalated = "alert.escalated";

    public const string CaseOpened = "case.opened";
    public const string CaseUpdated = "case.updated";
    public const string CaseClosed = "case.closed";
    public const string CaseReopened = "case.reopened";

    public static IReadOnlyList<string> All { get; } =
    [
        AlertRaised, AlertUpdated, AlertEscalated, CaseOpened, CaseUpdated, CaseClosed, CaseReopened,
    ];

    /// <summary>
    /// Returns the validation error for a selection of kinds, or null if it is valid. An empty selection means all
    /// kinds.
    /// </summary>
    public static string? Validate(IReadOnlyCollection<string> chosen) =>
        chosen.All(All.Contains) ? null : $"Must be any of: {string.Join(", ", All)}.";

    public static bool Matches(string kind, IReadOnlyCollection<string> chosen) =>
        chosen.Count == 0 || chosen.Contains(kind);
}
