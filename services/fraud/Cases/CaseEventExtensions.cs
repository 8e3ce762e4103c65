namespace Ecom.Fraud.Cases;

/// <summary>Creates the events of a case.</summary>
internal static class CaseEventExtensions
{
    extension(CaseEvent)
    {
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
}
