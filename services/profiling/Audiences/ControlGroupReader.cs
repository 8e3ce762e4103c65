using Ecom.Hosting.Http;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences;

/// <summary>
/// Compares an audience's members with its control group from the time each entered, using the <c>audience_entries</c>
/// table.
/// </summary>
internal sealed class ControlGroupReader(NpgsqlDataSource database)
{
    /// <summary>Lists the audiences that had a control group in a period, newest first and without results.</summary>
    public Task<List<AudienceUplift>> ListAsync(TimeRange range, CancellationToken cancellation)
    {
        const string Sql = """
            select audience_id as id, name, created_at as started_at, retired_at as stopped_at
            from audiences
            where control_share > 0 and created_at < @to and (retired_at is null or retired_at >= @from)
            order by created_at desc, audience_id
            """;

        var (from, to) = range.GetBounds();
        return database.QueryAsync<AudienceUplift>(Sql, new { from, to }, cancellation);
    }

    /// <summary>Lists the audiences that refer to any of these, and so leave out their control groups.</summary>
    public Task<List<Guid>> ListDependentsAsync(Guid[] ids, CancellationToken cancellation) =>
        database.QueryAsync<Guid>(
            "select audience_id from audience_dependencies where depends_on = any(@ids)", new { ids }, cancellation);

    /// <summary>
    /// Returns the results of both groups, net of refunds. Former members are included, because a purchase is what
    /// removes many customers from an audience.
    /// </summary>
    public async Task<(GroupResult? Members, GroupResult? Control)> ReadAsync(
        Guid audienceId, TimeRange range, CancellationToken cancellation)
    {
        const string Sql = """
            with own as (
                select e.is_control, e.customer_id, count(o.order_id)::float8 as orders,
                       coalesce(sum(greatest(0, o.spent - coalesce(back.amount, 0))), 0)::float8 as spent,
                       coalesce(sum(kept_net_sales(o.order_id, coalesce(back.amount, 0)::numeric)), 0)::float8 as net
                from audience_entries e
                left join customer_orders o on o.customer_id = e.customer_id and o.placed_at >= e.entered_at
                    and o.placed_at >= @from and o.placed_at < @to
                left join lateral (
                    select sum(amount) as amount from customer_refunds r
                    where r.customer_id = e.customer_id and r.order_id = o.order_id
                ) back on true
                where e.audience_id = @audienceId and e.entered_at < @to
                group by e.is_control, e.customer_id
            )
            select is_control, count(*)::int as customers, avg(orders) as orders, avg(spent) as spent,
                   (count(*) filter (where orders > 0))::int as buyers,
                   coalesce(var_samp(orders), 0) as variance_of_orders,
                   coalesce(var_samp(spent), 0) as variance_of_spent,
                   avg(net) as net, coalesce(var_samp(net), 0) as variance_of_net
            from own group by is_control
            """;

        var (from, to) = range.GetBounds();
        var found = await database.QueryAsync<GroupResult>(Sql, new { audienceId, from, to }, cancellation);
        return (found.Find(one => !one.IsControl), found.Find(one => one.IsControl));
    }
}

/// <summary>The mean results per customer of a group. Amounts are in minor units of the base currency.</summary>
internal sealed record GroupResult
{
    public required bool IsControl { get; init; }

    public required int Customers { get; init; }

    public required int Buyers { get; init; }

    public required double Orders { get; init; }

    public required double Spent { get; init; }

    public required double VarianceOfOrders { get; init; }

    public required double VarianceOfSpent { get; init; }

    public double Net { get; init; }

    public double VarianceOfNet { get; init; }
}
