using Dapper;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Cases;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Screening;

/// <summary>
/// Merges the recent alerts of a ring's customers into the campaign alert. If there is none, the oldest alert becomes
/// the campaign alert.
/// </summary>
/// <remarks>
/// Runs under the rings lock, which a ring's payment holds while it raises an alert. As everywhere, cases are locked
/// before alerts.
/// </remarks>
internal static class CampaignAlertWriter
{
    /// <summary>The maximum number of alerts that one payment merges. The next payment merges more.</summary>
    private const int MaxAlerts = 100;

    // The open alerts of the rings or their customers, near the time of a payment.
    private const string FindOpen = """
        select alert_id, case_id from alerts
        where state = 'open' and last_at > @from and window_start < @to and occurrences < @MaxPayments
            and (ring_id = any(@Rings) or customer_id = any(@customers))
        order by position
        limit @MaxAlerts
        """;

    /// <summary>Merges the open alerts of a campaign.</summary>
    /// <param name="connection">The connection with the current transaction.</param>
    /// <param name="suspicion">A payment of the campaign.</param>
    /// <param name="window">Alerts with a payment attempted within this time of the payment are merged.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <returns>Null if there is no open alert.</returns>
    public static async Task<MergedAlerts?> MergeAsync(
        NpgsqlConnection connection,
        FlaggedPayment suspicion,
        TimeSpan window,
        CancellationToken cancellation)
    {
        var now = suspicion.Decision.DecidedAt;
        var rows = await LockAsync(connection, suspicion, window, cancellation);
        if (rows.Count == 0)
        {
            return null;
        }

        var others = rows.Skip(1).ToArray();
        var codes = rows.SelectMany(row => row.ReasonCodes).Distinct().ToArray();
        var into = rows[0] with
        {
            Occurrences = rows.Sum(row => row.Occurrences),
            BaseAmount = rows.Sum(row => row.BaseAmount),
            ExpectedLoss = rows.Sum(row => row.ExpectedLoss),
            Risk = rows.MaxBy(row => row.ReadRisk()?.ExpectedLoss ?? -1)!.Risk,
            Score = rows.Max(row => row.Score),
            Decision = rows.Max(row => Enum.Parse<FraudDecision>(row.Decision)).ToString(),
            LastAt = rows.Max(row => row.LastAt),
            ReasonCodes = codes,
        };
        if (others.Length == 0)
        {
            return new MergedAlerts(into, [], []);
        }

        var closed = await CloseAsync(connection, into, others, now, cancellation);
        var cases = await CaseWriter.MergeAsync(
            connection, into.CaseId, [.. others.Select(row => row.CaseId).OfType<Guid>()], now, cancellation);
        Telemetry.AlertsMerged.Add(others.Length);
        return new MergedAlerts(
            into, [.. closed.Select(row => AlertNotification.From(row.ToUpdate(AlertChange.Merged, now)))], cases);
    }

    private static async Task<IReadOnlyList<AlertRow>> LockAsync(
        NpgsqlConnection connection, FlaggedPayment suspicion, TimeSpan window, CancellationToken cancellation)
    {
        const string Lock = $"""
            select case_id from cases where case_id = any(@cases) order by case_id for update;
            select {AlertRow.Columns} from alerts
            where alert_id = any(@alerts) and state = 'open'
            order by coalesce(ring_id = any(@Rings), false) desc, position
            for update;
            """;

        var found = await connection.QueryAsync<(Guid AlertId, Guid? CaseId)>(
            FindOpen,
            new
            {
                from = (suspicion.Payment.AttemptedAt - window).UtcDateTime,
                to = (suspicion.Payment.AttemptedAt + window).UtcDateTime,
                suspicion.Rings,
                customers = suspicion.Campaign!.Customers.ToArray(),
                MaxAlerts,
                AlertRow.MaxPayments,
            },
            cancellation);
        if (found.Count == 0)
        {
            return [];
        }

        await using var read = await connection.QueryMultipleAsync(
            Lock,
            new
            {
                cases = found.Select(alert => alert.CaseId).OfType<Guid>().Distinct().ToArray(),
                alerts = found.Select(alert => alert.AlertId).ToArray(),
                suspicion.Rings,
            },
            cancellation);
        await read.ReadAsync();
        return (await read.ReadAsync<AlertRow>()).AsList();
    }

    private static async Task<IEnumerable<AlertRow>> CloseAsync(
        NpgsqlConnection connection,
        AlertRow into,
        AlertRow[] others,
        DateTimeOffset now,
        CancellationToken cancellation)
    {
        const string Sql = $"""
            update alert_payments set alert_id = @AlertId where alert_id = any(@closed);
            update alerts set merged_into = @AlertId where merged_into = any(@closed);
            update alerts
            set state = 'closed', merged_into = @AlertId, closed_at = @now, version = version + 1,
                case_id = coalesce(@CaseId, case_id)
            where alert_id = any(@closed)
            returning {AlertRow.Columns};
            """;

        return (await connection.QueryAsync<AlertRow>(
            Sql,
            new
            {
                into.AlertId,
                into.CaseId,
                closed = others.Select(row => row.AlertId).ToArray(),
                now = now.UtcDateTime,
            },
            cancellation)).OrderBy(row => row.Position);
    }
}

/// <summary>A campaign alert and the notifications that result from merging other alerts into it.</summary>
/// <param name="Open">The campaign alert, including the totals of the merged alerts.</param>
/// <param name="Merged">The updates of the merged alerts.</param>
/// <param name="Cases">The resulting case events.</param>
internal sealed record MergedAlerts(
    AlertRow Open, IReadOnlyList<AlertNotification> Merged, IReadOnlyList<NewEvent> Cases);
