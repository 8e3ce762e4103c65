using Ecom.Fraud.Alerts;

namespace Ecom.Fraud.Cases;

/// <summary>The actions that can be applied to a case.</summary>
internal static class CaseAction
{
    public const string Open = "opened";
    public const string Investigate = "investigate";
    public const string Close = "close";
    public const string Reopen = "reopen";
    public const string Assign = "assign";
    public const string Lock = "lock";
    public const string Unlock = "unlock";
    public const string Snooze = "snooze";
    public const string Note = "note";
    public const string Merge = "merge";
    public const string Take = "take";

    /// <summary>The actions that are allowed in bulk requests.</summary>
    public static IReadOnlyList<string> Bulk { get; } = [Investigate, Close, Reopen, Assign, Snooze, Note];
}

/// <summary>The result of applying a command to a case.</summary>
/// <param name="Result">Whether the command was applied.</param>
/// <param name="Next">The resulting case. It is the same instance if nothing changed.</param>
/// <param name="Why">A readable explanation if the command was not applied.</param>
internal sealed record CaseTransition(ChangeResult Result, CaseRow Next, string? Why = null);

/// <summary>
/// The state machine of a case (open → investigating → closed with an outcome → reopened), with an expiring lock. It
/// has no side effects: the caller provides the time and stores the result.
/// </summary>
internal static class CaseStateMachine
{
    /// <summary>Applies a command.</summary>
    /// <param name="row">The current case.</param>
    /// <param name="command">The validated command.</param>
    /// <param name="by">The client that sent the command.</param>
    /// <param name="now">The current time.</param>
    public static CaseTransition Apply(CaseRow row, CaseCommand command, string by, DateTimeOffset now)
    {
        if (row.State == CaseState.Merged)
        {
            return Reject(row, $"It was merged into {row.MergedInto}.");
        }

        if (row.LockedUntil > now && row.LockedBy != by)
        {
            return new CaseTransition(
                ChangeResult.Locked, row, $"{row.LockedBy} has it locked until {row.LockedUntil:O}.");
        }

        return command.Action switch
        {
            CaseAction.Note => Change(row, row, now),
            CaseAction.Close when command.Outcome == Outcome.FalsePositive && row.PaymentCount > command.Payments =>
                new CaseTransition(ChangeResult.Stale, row, $"It now has {row.PaymentCount} payments. See current."),
            CaseAction.Close => Close(row, command, by, now),
            CaseAction.Reopen => Reopen(row, now),
            CaseAction.Unlock when row.LockedBy is null => new CaseTransition(ChangeResult.Done, row),
            CaseAction.Unlock => Change(row, row with { LockedBy = null, LockedUntil = null }, now),
            _ when !row.IsActive => Reject(row, $"It was closed as {row.Outcome} at {row.ClosedAt:O}: reopen it."),
            CaseAction.Investigate => Investigate(row, now),
            CaseAction.Assign => row.Assignee == command.Assignee
                ? new CaseTransition(ChangeResult.Done, row)
                : Change(row, row with { Assignee = command.Assignee }, now),
            CaseAction.Lock => Change(row, row with { LockedBy = by, LockedUntil = command.Until }, now),
            CaseAction.Take => Change(
                row,
                row with { State = CaseState.Investigating, Assignee = by, LockedBy = by, LockedUntil = command.Until },
                now),
            CaseAction.Snooze => Change(
                row,
                row with
                {
                    SnoozedUntil = command.Until,
                    SnoozedSeverity = command.Until is null ? null : row.Severity,
                },
                now),
            _ => throw new ArgumentOutOfRangeException(nameof(command), command.Action, "No such action."),
        };
    }

    private static CaseTransition Investigate(CaseRow row, DateTimeOffset now) => row.State == CaseState.Investigating
        ? new CaseTransition(ChangeResult.Done, row)
        : Change(row, row with { State = CaseState.Investigating }, now);

    private static CaseTransition Close(CaseRow row, CaseCommand command, string by, DateTimeOffset now)
    {
        if (!row.IsActive)
        {
            return row.Outcome == command.Outcome
                ? new CaseTransition(ChangeResult.Done, row)
                : Reject(row, $"It was closed as {row.Outcome} at {row.ClosedAt:O}: reopen it.");
        }

        var closed = row with
        {
            State = CaseState.Closed,
            Outcome = command.Outcome,
            Note = command.Text,
            ClosedAt = now,
            ClosedBy = by,
            LockedBy = null,
            LockedUntil = null,
            SnoozedUntil = null,
            SnoozedSeverity = null,
        };
        return Change(row, closed, now);
    }

    private static CaseTransition Reopen(CaseRow row, DateTimeOffset now) => row.State != CaseState.Closed
        ? Reject(row, $"It is {row.State}, not closed.")
        : Change(
            row,
            row with
            {
                State = CaseState.Investigating,
                Outcome = null,
                Note = null,
                ClosedAt = null,
                ClosedBy = null,
            },
            now);

    private static CaseTransition Change(CaseRow row, CaseRow next, DateTimeOffset now) =>
        new(ChangeResult.Done, next with { Version = row.Version + 1, ChangedAt = now });

    private static CaseTransition Reject(CaseRow row, string reason) => new(ChangeResult.Refused, row, reason);
}

/// <summary>A request to change a case.</summary>
internal sealed record CaseCommand
{
    /// <summary>One of <see cref="CaseAction"/>.</summary>
    public required string Action { get; init; }

    /// <summary>The outcome, for the close action.</summary>
    public string? Outcome { get; init; }

    /// <summary>How long a false positive clears the customers, or null for the default.</summary>
    public int? ClearForDays { get; init; }

    /// <summary>The number of payments that the caller saw, or null to accept any.</summary>
    public int? Payments { get; init; }

    /// <summary>Whether a false positive may contradict a dispute.</summary>
    public bool OverrideDispute { get; init; }

    /// <summary>The note or reason.</summary>
    public string? Text { get; init; }

    /// <summary>The assignee, for the assign action. Null unassigns the case.</summary>
    public string? Assignee { get; init; }

    /// <summary>The end of a lock or snooze. Null cancels a snooze.</summary>
    public DateTimeOffset? Until { get; init; }
}
