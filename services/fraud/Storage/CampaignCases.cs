using Ecom.Fraud.Alerts;
using Ecom.Fraud.Cases;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Fraud.Storage;

/// <summary>Merges the cases whose alerts went into a campaign's.</summary>
internal static class CampaignCases
{
    /// <summary>
    /// A case that somebody works on stays, empty as it is: nobody's work disappears while they are at it.
    /// </summary>
    public static async Task<IReadOnlyList<NewEvent>> MergeAsync(
        NpgsqlConnection connection, Guid? into, Guid[] left, DateTimeOffset now, CancellationToken cancellation)
    {
        const string End = """
            update cases
            set state = 'merged', merged_into = @into, version = version + 1, changed_at = @now, locked_by = null,
                locked_until = null, snoozed_until = null
            where case_id = any(@left) and case_id <> @into and state in ('open', 'investigating')
                and coalesce(locked_until < @now, true)
                and not exists (select from alerts where alerts.case_id = cases.case_id)
            returning case_id, version, state
            """;
        const string Take = """
            update case_notes set case_id = @into where case_id = any(@ended);
            update cases set version = version + 1, changed_at = @now where case_id = @into
            returning case_id, version, state;
            """;

        var ended = await connection.QueryAsync<CaseJoin.Row>(
            End, new { into, left, now = now.UtcDateTime }, cancellation);
        if (ended.Count == 0)
        {
            return [];
        }

        var taken = await connection.QuerySingleAsync<CaseJoin.Row>(
            Take, new { into, ended = ended.Select(row => row.CaseId).ToArray(), now = now.UtcDateTime }, cancellation);
        return [.. ended.Append(taken).Select(row => CaseJoin.EventOf(new CaseEvent
        {
            CaseId = row.CaseId,
            Version = row.Version,
            Change = CaseAction.Merge,
            State = row.State,
            OtherCaseId = row == taken ? ended[0].CaseId : taken.CaseId,
            At = now,
        }))];
    }
}
