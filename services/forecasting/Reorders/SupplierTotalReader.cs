using Ecom.Forecasting.Suppliers;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Reorders;

/// <summary>Sums the open reorder proposals by supplier.</summary>
internal sealed class SupplierTotalReader(NpgsqlDataSource database, Shop shop, TimeProvider clock)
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
                   code as currency, case when code is not null then minimum_order_value end as minimum_order_value,
                   least(coalesce(sum(quantity * case when supplier_currency = code then supplier_price
                       else round(coalesce(unit_cost, cost) / rate) end), 0), {Max})::bigint as order_value,
                   least(coalesce(sum(quantity::numeric * coalesce(unit_cost, cost)), 0), {Max})::bigint as value,
                   count(*) filter (where coalesce(unit_cost, cost) is null)::int as proposals_without_cost,
                   least(coalesce(sum(coalesce(supply.order_cost, suppliers.order_cost)), 0), {Max})::bigint
                       as order_costs,
                   least(coalesce(sum({ProposalStore.RevenueAtRisk}), 0), {Max})::bigint as revenue_at_risk,
                   least(coalesce(sum({ProposalStore.NetRevenueAtRisk}), 0), {Max})::bigint as net_revenue_at_risk
            from reorder_proposals
            left join products using (product_id)
            left join forecasts using (product_id)
            left join supply using (product_id)
            left join suppliers on supplier_id = supplier
            left join supplier_details using (supplier_id)
            left join supplier_articles using (product_id, supplier)
            left join {ExchangeRate.Table} on code = coalesce(currency, @BaseCurrency)
            where state = 'open'
            group by supplier, suppliers.name, code, supplier_details.minimum_order_value
            order by value desc, supplier
            offset @skip limit @count
            """;

        var (currencies, rates) = ExchangeRate.ToArrays(shop, clock.GetUtcNow());
        return await database.QueryAsync<SupplierTotal>(
            Sql, new { skip, count, currencies, rates, shop.BaseCurrency }, cancellation);
    }
}
