using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Forecasting.Storage;

/// <summary>What the open proposals come to, by supplier.</summary>
internal sealed class SupplierTotals(NpgsqlDataSource database)
{
    /// <summary>Suppliers with open proposals, the greatest value first.</summary>
    /// <param name="skip">Rows to leave out.</param>
    /// <param name="count">Most rows.</param>
    /// <param name="cancellation">Stops the query.</param>
    public async Task<IReadOnlyList<SupplierTotal>> ReadAsync(int skip, int count, CancellationToken cancellation)
    {
        const string Most = "9223372036854775807";
        const string Sql = $"""
            select supplier, suppliers.name, count(*)::int as proposals, sum(quantity) as units,
                   least(coalesce(sum(quantity::numeric * coalesce(unit_cost, cost)), 0), {Most})::bigint as value,
                   count(*) filter (where coalesce(unit_cost, cost) is null)::int as proposals_without_cost,
                   least(coalesce(sum(coalesce(supply.order_cost, suppliers.order_cost)), 0), {Most})::bigint
                       as order_costs
            from reorder_proposals
            left join products using (product_id)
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

/// <summary>The open proposals of one supplier together. Amounts are minor units of the base currency.</summary>
internal sealed record SupplierTotal
{
    /// <summary>Null for the products that have none.</summary>
    public string? Supplier { get; init; }

    /// <summary>For people.</summary>
    public string? Name { get; init; }

    /// <summary>The number of open proposals.</summary>
    public required int Proposals { get; init; }

    /// <summary>The total number of units proposed.</summary>
    public required long Units { get; init; }

    /// <summary>What the goods cost, as far as that is known.</summary>
    public required long Value { get; init; }

    /// <summary>Proposals that the value leaves out, since the cost of a unit is unknown.</summary>
    public required int ProposalsWithoutCost { get; init; }

    /// <summary>What placing the orders costs on top, one per proposal, as far as that is known.</summary>
    public required long OrderCosts { get; init; }
}
