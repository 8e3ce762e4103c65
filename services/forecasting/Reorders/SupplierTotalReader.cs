using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Reorders;

/// <summary>Sums the open reorder proposals by supplier.</summary>
internal sealed class SupplierTotalReader(NpgsqlDataSource database)
{
    /// <summary>Suppliers with open proposals, the greatest value first.</summary>
    /// <param name="skip">The number of rows to skip.</param>
    /// <param name="count">The maximum number of rows.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<SupplierTotal>> ReadAsync(int skip, int count, CancellationToken cancellation)
    {
        const string Max = "9223372036854775807";
        const string Sql = $"""
            select supplier, suppliers.name, count(*)::int as proposals, sum(quantity) as units,
                   least(coalesce(sum(quantity::numeric * coalesce(unit_cost, cost)), 0), {Max})::bigint as value,
                   count(*) filter (where coalesce(unit_cost, cost) is null)::int as proposals_without_cost,
                   least(coalesce(sum(coalesce(supply.order_cost, suppliers.order_cost)), 0), {Max})::bigint
                       as order_costs,
                   least(coalesce(sum({ProposalStore.RevenueAtRisk}), 0), {Max})::bigint as revenue_at_risk
            from reorder_proposals
            left join products using (product_id)
            left join forecasts using (product_id)
            left join supply using (product_id)
            left join suppliers on supplier_id = supplier
            where state = 'open'
            group by supplier, suppliers.name
            order by value desc, supplier
            offset @skip limit @count
            """;

        return await database.QueryAsync<SupplierTotal>(Sql, new { skip, count }, cancellation);
    }
}

/// <summary>The totals of one supplier's open proposals. Amounts are in minor units of the base currency.</summary>
internal sealed record SupplierTotal
{
    /// <summary>The supplier ID, or null for products without a supplier.</summary>
    public string? Supplier { get; init; }

    /// <summary>The supplier's display name.</summary>
    public string? Name { get; init; }

    /// <summary>The number of open proposals.</summary>
    public required int Proposals { get; init; }

    /// <summary>The total number of units proposed.</summary>
    public required long Units { get; init; }

    /// <summary>The total cost of the goods whose unit cost is known.</summary>
    public required long Value { get; init; }

    /// <summary>The number of proposals excluded from the value because their unit cost is unknown.</summary>
    public required int ProposalsWithoutCost { get; init; }

    /// <summary>The sum of the known fixed order costs, with one order per proposal.</summary>
    public required long OrderCosts { get; init; }

    /// <summary>The sum of the proposals' revenue at risk, in minor units of the base currency.</summary>
    public long RevenueAtRisk { get; init; }
}
