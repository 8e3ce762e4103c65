using Ecom.Fraud.Api;
using Ecom.Fraud.Decisions;
using Ecom.Shops;
using Npgsql;

namespace Ecom.Fraud.Reports;

/// <summary>Compares decisions with the labels of their payments.</summary>
internal sealed class ResultReader(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    // A step-up without a result is neither allowed nor stopped.
    private const string Counts = $"""
        count(*) as payments,
        count(*) filter (where action = 'Review') as held,
        count(*) filter (where action = 'Block') as blocked,
        count(*) filter (where action <> 'Allow' and fraud) as fraud_stopped,
        count(*) filter (where action <> 'Allow' and not fraud) as genuine_stopped,
        count(*) filter (where action = 'Allow' and fraud) as fraud_missed,
        sum(case when action <> 'Allow' and fraud then base_amount else 0 end)::bigint as fraud_stopped_amount,
        sum(case when action <> 'Allow' and not fraud then base_amount else 0 end)::bigint as genuine_stopped_amount,
        sum(case when action = 'Allow' and fraud then base_amount else 0 end)::bigint as fraud_missed_amount,
        count(state) as stepped_up,
        count(*) filter (where state = '{StepUpState.Completed}') as step_ups_completed,
        count(*) filter (where state = '{StepUpState.Failed}') as step_ups_failed,
        count(*) filter (where state = '{StepUpState.Skipped}') as step_ups_skipped,
        count(*) filter (where state = '{StepUpState.Abandoned}') as step_ups_abandoned
        from decisions d
        cross join lateral (
            select case when not step_up then decision end as action, {StepUpState.Expression} as state) as derived
        """;

    private const string InPeriod = $"""
        left join lateral ({DecisionListReader.Label}) as label on true
        where attempted_at >= ((@now at time zone @zone)::date - @days + 1)::timestamp at time zone @zone
            and (@imported::boolean is null or backfill = @imported)
        """;

    public async Task<ScreeningResults> ReadAsync(int days, bool? imported, CancellationToken cancellation)
    {
        var arguments = new { now = clock.GetUtcNow(), zone = shop.TimeZone.Id, days, imported };
        var byDay = await database.ReadFilteredAsync<DayResult>(
            $"select (attempted_at at time zone @zone)::date as day, {Counts} {InPeriod} group by 1 order by 1",
            arguments,
            cancellation);
        var byRule = await database.ReadFilteredAsync<RuleResult>(
            $"""
            select code, {Counts} cross join lateral ({DecisionListReader.RuleCodes}) as matched
            {InPeriod} and reasons <> '[]'
            group by code order by payments desc, code
            """,
            arguments,
            cancellation);
        return new ScreeningResults { Total = Sum(byDay), Days = byDay, Rules = byRule };
    }

    private static PeriodResult Sum(IReadOnlyList<DayResult> days) => new()
    {
        Payments = days.Sum(day => day.Payments),
        Held = days.Sum(day => day.Held),
        Blocked = days.Sum(day => day.Blocked),
        FraudStopped = days.Sum(day => day.FraudStopped),
        FraudStoppedAmount = days.Sum(day => day.FraudStoppedAmount),
        GenuineStopped = days.Sum(day => day.GenuineStopped),
        GenuineStoppedAmount = days.Sum(day => day.GenuineStoppedAmount),
        FraudMissed = days.Sum(day => day.FraudMissed),
        FraudMissedAmount = days.Sum(day => day.FraudMissedAmount),
        SteppedUp = days.Sum(day => day.SteppedUp),
        StepUpsCompleted = days.Sum(day => day.StepUpsCompleted),
        StepUpsFailed = days.Sum(day => day.StepUpsFailed),
        StepUpsSkipped = days.Sum(day => day.StepUpsSkipped),
        StepUpsAbandoned = days.Sum(day => day.StepUpsAbandoned),
    };
}
