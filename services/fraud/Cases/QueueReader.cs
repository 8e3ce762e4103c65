using Ecom.Fraud.Alerts;
using Ecom.Fraud.Api;
using Ecom.Shops;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Cases;

/// <summary>Sorts and counts cases.</summary>
internal sealed class QueueReader(
    NpgsqlDataSource database, Shop shop, IOptions<FraudOptions> options, TimeProvider clock)
{
    private const string Used = $"""
        (select count(*) from cases
         where closed_at >= date_trunc('day', @now, @zone) and closed_by <> '{Outcome.ByBank}')
        """;

    private readonly int _budget = options.Value.Costs.ReviewsPerDay;
    private readonly CaseOptions _options = options.Value.Cases;

    public async Task<(IReadOnlyList<Case> Items, long Total)> ListAsync(
        CaseFilter filter, string sort, int offset, int limit, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var beyond = filter.IsBeyondBudget
            ? $" and c.case_id in (select case_id from ({CaseQuery.Ranked}) ranked where rank > @budget - {Used})"
            : "";
        var page = new { offset, limit, budget = _budget, zone = shop.TimeZone.Id };
        var (rows, total) = await database.ReadPageAsync<CaseRow>(
            CaseRow.Columns,
            CaseQuery.Matching(filter) + beyond,
            CaseQuery.OrderBy(sort),
            CaseQuery.Arguments(filter, _options, now, page),
            cancellation);
        return ([.. rows.Select(row => row.ToCase(_options, now))], total);
    }

    public async Task<DailyBudget> ReadBudgetAsync(CancellationToken cancellation)
    {
        var budgets = await database.ReadFilteredAsync<DailyBudget>(
            $"""
            select @budget as reviews_per_day, {Used} as used,
                count(*) filter (where fits) as within, count(*) filter (where not fits) as beyond,
                coalesce(sum(expected_loss) filter (where fits), 0)::bigint as within_expected_loss,
                coalesce(sum(expected_loss) filter (where not fits), 0)::bigint as beyond_expected_loss
            from (select expected_loss, rank <= @budget - {Used} as fits from ({CaseQuery.Ranked}) ranked) waiting
            """,
            new { budget = _budget, zone = shop.TimeZone.Id, now = clock.GetUtcNow() },
            cancellation);
        return budgets[0];
    }

    public async Task<QueueTotals> CountAsync(string caller, CancellationToken cancellation)
    {
        var filter = new CaseFilter { IsActive = true };
        var totals = await database.ReadFilteredAsync<QueueTotals>(
            $"""
            select count(*) filter (where not {CaseQuery.IsSnoozed}) as waiting,
                count(*) filter (where {CaseQuery.IsSnoozed}) as snoozed,
                count(*) filter (where {CaseQuery.DueAt} < @now) as overdue,
                count(*) filter (where not {CaseQuery.IsSnoozed} and c.assignee = @caller) as mine,
                coalesce(sum(a.base_amount) filter (where not {CaseQuery.IsSnoozed}), 0)::bigint as amount_at_risk
            {CaseQuery.Matching(filter)}
            """,
            CaseQuery.Arguments(filter, _options, clock.GetUtcNow(), new { caller }),
            cancellation);
        return totals[0];
    }
}
