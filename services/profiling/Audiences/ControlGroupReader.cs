using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences;

/// <summary>
/// Compares an audience's members with its control group from the time each entered, using the <c>audience_entries</c>
/// table.
/// </summary>
internal sealed class ControlGroupReader(NpgsqlDataSource database)
{
    /// <summary>
    /// Returns the results of both groups, net of refunds. Former members are included, because a purchase is what
    /// removes many customers from an audience.
    /// </summary>
    public async Task<IReadOnlyList<GroupResult>> ReadAsync(Guid audienceId, CancellationToken cancellation)
    {
        const string Sql = """
            with own as (
                select e.is_control, e.customer_id, count(o.order_id)::float8 as orders,
                       coalesce(sum(greatest(0, o.spent - coalesce(back.amount, 0))), 0)::float8 as spent
                from audience_entries e
                left join customer_orders o on o.customer_id = e.customer_id and o.placed_at >= e.entered_at
                left join lateral (
                    select sum(amount) as amount from customer_refunds r
                    where r.customer_id = e.customer_id and r.order_id = o.order_id
                ) back on true
                where e.audience_id = @audienceId
                group by e.is_control, e.customer_id
            )
            select is_control, count(*)::int as customers, avg(orders) as orders, avg(spent) as spent,
                   (count(*) filter (where orders > 0))::int as buyers,
                   coalesce(var_samp(orders), 0) as variance_of_orders,
                   coalesce(var_samp(spent), 0) as variance_of_spent
            from own group by is_control
            """;

        return await database.QueryAsync<GroupResult>(Sql, new { audienceId }, cancellation);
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
}
