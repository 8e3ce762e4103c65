using Ecom.Fraud.Api;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Cases;

/// <summary>The totals of the cases that are open or being investigated.</summary>
internal sealed record QueueTotals
{
    /// <summary>The number of cases that are not snoozed.</summary>
    public required long Waiting { get; init; }

    /// <summary>The number of snoozed cases.</summary>
    public required long Snoozed { get; init; }

    /// <summary>The number of cases that are past their deadline.</summary>
    public required long Overdue { get; init; }

    /// <summary>The number of waiting cases that are assigned to the caller.</summary>
    public required long Mine { get; init; }

    /// <summary>The amount of the waiting cases' payments, in minor units of the base currency.</summary>
    public required long AmountAtRisk { get; init; }
}

/// <summary>Sorts and counts cases.</summary>
internal sealed class QueueReader(NpgsqlDataSource database, IOptions<FraudOptions> options, TimeProvider clock)
{
    private readonly CaseOptions _options = options.Value.Cases;

    public async Task<(IReadOnlyList<Case> Items, long Total)> ListAsync(
        CaseFilter filter, string sort, int offset, int limit, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var (rows, total) = await database.ReadPageAsync<CaseRow>(
            CaseRow.Columns,
            CaseQuery.Matching(filter),
            CaseQuery.OrderBy(sort),
            CaseQuery.Arguments(filter, _options, now, new { offset, limit }),
            cancellation);
        return ([.. rows.Select(row => row.ToCase(_options, now))], total);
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
