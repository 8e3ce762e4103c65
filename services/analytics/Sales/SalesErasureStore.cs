using Ecom.Analytics.Tables;
using Ecom.Contracts.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Sales;

/// <summary>Removes a person's ids from their sales, and deletes their ledgers and their segment.</summary>
internal sealed class SalesErasureStore(ErasedIds erased)
{
    /// <summary>Erases in the open transaction, which must hold <see cref="ErasureLock"/> exclusively.</summary>
    public async Task EraseAsync(NpgsqlConnection connection, CustomerErased message, CancellationToken cancellation)
    {
        const string Find = """
            select sale_id, order_id, refund_id from sales where customer_id = @CustomerId
            union
            select sale_id, order_id, refund_id from sales where anonymous_id = any(@Own) and guest
            union
            select sale_id, order_id, refund_id
            from unnest(@Shared, @Starts, @Ends) as period (anonymous_id, starts_at, ends_at)
            join sales using (anonymous_id)
            where guest and ordered_at >= starts_at and ordered_at < ends_at
            """;
        const string Erase = """
            update sales
            set erased = true, order_id = null, refund_id = null, customer_id = null, anonymous_id = null,
                visit_id = null, coupon = case coupon when '' then '' else '(erased)' end,
                landing_page = case landing_page when '' then '' else '(erased)' end
            where sale_id = any(@ids) or order_id = any(@keys);
            delete from customers where customer_id = @CustomerId;
            delete from orders where order_key = any(@keys) returning order_key, ledger
            """;

        var person = ErasedPerson.From(message);
        var sales = await connection.QueryAsync<(long Id, string? Order, string? Refund)>(Find, person, cancellation);
        long[] ids = [.. sales.Select(sale => sale.Id)];
        string[] keys = [.. sales.Select(sale => OrderRecord.GetKey(sale.Order, sale.Refund))];
        var ledgers = await connection.QueryAsync<(string Key, string Json)>(
            Erase, new { ids, keys, message.CustomerId }, cancellation, Timeouts.LongSeconds);
        await erased.RecordAsync(
            connection, [.. ledgers.SelectMany(one => GetIds(one.Key, OrderRecord.Parse(one.Json)))], cancellation);
    }

    private static IEnumerable<string> GetIds(string key, OrderRecord ledger) => ledger.Refunds
        .Select(refund => ErasableIds.ForRefund(key, refund.Id))
        .Concat(ledger.Order is null ? [] : [ErasableIds.ForOrder(key)]);
}
