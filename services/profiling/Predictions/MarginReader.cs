using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Predictions;

/// <summary>Reads margin rates: net sales minus the cost of the goods, as a share of the order totals.</summary>
internal sealed class MarginReader(NpgsqlDataSource database)
{
    private const int MaxOrders = 5_000;
    private const double MinCoverage = 0.5;

    // The shop's rate has the weight of this many orders of the customer.
    private const double PriorOrders = 2;

    // The cost of an order's lines, and the share of its goods that have one.
    private const string Costs = """
        cross join lateral (
            select sum(cost) as cost,
                   sum(amount::float8) filter (where cost is not null) / nullif(sum(amount::float8), 0) as share
            from (
                select amount, coalesce(
                    sent, units::float8 * (select cost from products p where p.product_id = line.id)) as cost
                from unnest(o.products, o.quantities, o.amounts, o.costs) as line (id, units, amount, sent)
                offset 0) lines
        ) known
        where net_sales is not null
        """;

    private const string Rate = """
        sum(net_sales * share - cost) / sum(spent * share) as rate, sum(spent * share) / sum(spent) as coverage
        """;

    private const string Columns =
        "spent, net_sales, products, quantities, coalesce(net_amounts, amounts) as amounts, costs";

    /// <summary>Returns the margin of the shop's newest orders, or null if none of them has a cost.</summary>
    public async Task<ShopMargin?> ReadShopAsync(CancellationToken cancellation)
    {
        const string Sql = $"""
            select {Rate}
            from (select order_id, {Columns} from orders order by placed_at desc limit @MaxOrders) o
            {Costs} and not exists (select from cancelled_orders x where x.order_id = o.order_id)
            having sum(spent * share) > 0
            """;

        var rows = await database.QueryAsync<(double, double)>(Sql, new { MaxOrders }, cancellation);
        return rows is [var (rate, coverage)] ? new ShopMargin(rate, coverage) : null;
    }

    /// <summary>Returns net sales as a share of what a customer paid, or else of the shop's newest orders.</summary>
    public Task<double> ReadNetShareAsync(string customerId, CancellationToken cancellation)
    {
        const string Share = "sum(net_sales)::float8 / nullif(sum(spent) filter (where net_sales is not null), 0)";
        const string Sql = $"""
            select coalesce(
                (select {Share} from orders
                 where order_id = any(array(select order_id from customer_orders where customer_id = @customerId))),
                (select {Share} from (select net_sales, spent from orders order by placed_at desc limit 200) newest),
                1)
            """;

        return database.ExecuteScalarAsync<double>(Sql, new { customerId }, cancellation);
    }

    /// <summary>
    /// Returns each customer's rate, shrunk towards the shop's. A customer has none if costs are known for less than
    /// half of their purchases and less than half of the shop's.
    /// </summary>
    public static async Task<Dictionary<string, double?>> ReadAsync(
        NpgsqlConnection connection, string[] ids, ShopMargin? shop, CancellationToken cancellation)
    {
        const string Sql = $"""
            select customer_id, {Rate}, sum(share) as orders
            from (select customer_id, order_id from customer_orders where customer_id = any(@ids)) own
            cross join lateral (select {Columns} from orders where order_id = own.order_id offset 0) o
            {Costs}
            group by customer_id having sum(spent * share) > 0
            """;

        if (shop is null)
        {
            return [];
        }

        var rates = shop.Coverage >= MinCoverage ? ids.ToDictionary(id => id, _ => (double?)shop.Rate) : [];
        var rows = await connection.QueryAsync<(string Id, double Rate, double Coverage, double Orders)>(
            Sql, new { ids }, cancellation);
        foreach (var own in rows.Where(own => Math.Max(own.Coverage, shop.Coverage) >= MinCoverage))
        {
            rates[own.Id] = double.Lerp(shop.Rate, own.Rate, own.Orders / (own.Orders + PriorOrders));
        }

        return rates;
    }
}

/// <summary>The margin of a shop's newest orders.</summary>
/// <param name="Rate">The margin as a share of what customers paid.</param>
/// <param name="Coverage">The share of sales whose cost is known.</param>
internal sealed record ShopMargin(double Rate, double Coverage);
