using Ecom.Forecasting.Sales;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Returns;

/// <summary>Stores what was learnt about returns in the table <c>return_estimates</c>.</summary>
internal sealed class ReturnEstimateStore(NpgsqlDataSource database)
{
    private const int BatchSize = 500;

    private const string Columns =
        "origin, rate, rate_variance, resale_share, delay_days, shares, due, sold, returned, assumed, excess";

    /// <summary>Reads one batch in the connection's open transaction. Products without returns are left out.</summary>
    public static async Task<Dictionary<string, ReturnEstimate>> ReadAsync(
        NpgsqlConnection connection, string[] productIds, Shop shop, DateTimeOffset now, CancellationToken cancellation)
    {
        // Like imported sales, imported returns never change the stock. Neither do those before a forgotten shortage.
        const string Sql = $"""
            select product_id, {Columns}, (
                       select coalesce(sum(units), 0)::bigint from returned_goods as back
                       where back.product_id = products.product_id and restocked is not false and not imported
                         and returned_at > greatest(told_at, case when stock = 0 then {StockStore.OwedSince} end)
                         and returned_at < (origin + 1)::timestamp at time zone @zone
                         and not exists (select from cancelled_orders where order_id = back.order_id offset 0))
                       as unreported
            from return_estimates
            left join products using (product_id)
            where product_id = any(@productIds)
            """;

        var rows = await connection.QueryAsync<ReturnEstimate>(
            Sql, new { productIds, now, zone = shop.TimeZone.Id }, cancellation);
        return rows.ToDictionary(row => row.ProductId);
    }

    public async Task ReplaceAsync(ReturnEstimate[] estimates, CancellationToken cancellation)
    {
        // Each refund moves every pooled rate slightly, which must not project all products again.
        const string Save = $"""
            insert into return_estimates as stored
            select * from jsonb_populate_recordset(null::return_estimates, @rows::jsonb)
            on conflict (product_id) do update set ({Columns}) = (select {Columns} from (select excluded.*) as sent)
            where (stored.origin, stored.sold, stored.returned, stored.assumed, stored.excess)
                    <> (excluded.origin, excluded.sold, excluded.returned, excluded.assumed, excluded.excess)
               or abs(stored.rate - excluded.rate) + abs(stored.resale_share - excluded.resale_share) > 0.002
            """;
        const string Delete = """
            delete from return_estimates
            where product_id in (select product_id from return_estimates except select unnest(@ids))
            """;

        foreach (var batch in estimates.Chunk(BatchSize))
        {
            await database.ExecuteAsync(Save, new { rows = JsonRows.Serialize(batch) }, cancellation);
        }

        var ids = Array.ConvertAll(estimates, one => one.ProductId);
        await database.ExecuteAsync(Delete, new { ids }, cancellation);
    }
}
