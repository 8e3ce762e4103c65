using Ecom.Contracts.Orders;
using Ecom.Ledger;
using Ecom.Storage.Erasure;
using Ecom.Storage.Orders;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Behaviour;

/// <summary>Deletes the outdated versions of orders, so that the newest can be recorded like a new order.</summary>
internal static class OrderChangeStore
{
    // A version without the order leaves the stored one to the next version.
    private const string Delete = """
        with old_orders as (
            delete from orders where order_id = any(@Complete) returning order_id, customer_id, anonymous_id
        ), old_cancellations as (
            delete from cancelled_orders where order_id = any(@Complete)
        ), old_refunds as (
            delete from refunds where order_id = any(@Ids) or (order_id is null and refund_id = any(@Notes))
            returning order_id, customer_id, anonymous_id
        )
        insert into changed_customers (customer_id, live, visit, imported_at)
        select distinct owner, live, false, case when not live then now() end
        from (table old_orders union all table old_refunds) as gone
        cross join lateral (select (order_id = any(@Live)) is true) as l (live)
        cross join lateral (
            select gone.customer_id
            union all select customer_id from customer_browsers where anonymous_id = gone.anonymous_id) as o (owner)
        where owner is not null
        """;

    /// <summary>Returns the messages to record. Those of changed orders give way to the newest version.</summary>
    public static async Task<object[]> ApplyAsync(
        NpgsqlConnection connection, object[] messages, CancellationToken cancellation)
    {
        if (!messages.Any(message => GetOrderId(message) is not null))
        {
            return messages;
        }

        await ErasureLock.ShareAsync(connection, cancellation);
        var changes = await ChangedOrders.AdvanceAsync(
            connection, messages.OfType<OrderChanged>(), one => (one.OrderId, one.Version), cancellation);
        if (changes.Length > 0)
        {
            await connection.ExecuteAsync(
                Delete,
                new
                {
                    Ids = changes.Select(one => one.OrderId).ToArray(),
                    Complete = changes.Where(one => one.Current.Order is not null || one.Removed)
                        .Select(one => one.OrderId).ToArray(),
                    Notes = changes.SelectMany(one => one.Previous.Refunds, (_, refund) => refund.RefundId).ToArray(),
                    Live = changes.Where(one => !one.Backfill).Select(one => one.OrderId).ToArray(),
                },
                cancellation);
        }

        var changed = await ChangedOrders.FindAsync(connection, messages.Select(GetOrderId), cancellation);
        return
        [
            .. changes.SelectMany(GetParts),
            .. messages.Where(message => !changed.Contains(GetOrderId(message))),
        ];
    }

    private static IEnumerable<object> GetParts(OrderChanged change)
    {
        if (change.Current.Order is { Source.IsBot: false } order)
        {
            yield return order with { Backfill = change.Backfill };
        }

        if (change.Current.Cancellation is { } cancelled)
        {
            yield return cancelled with { Backfill = change.Backfill };
        }

        foreach (var refund in change.Current.Refunds)
        {
            yield return refund with { Backfill = change.Backfill };
        }
    }

    private static string? GetOrderId(object message) => message switch
    {
        OrderPlaced placed => placed.OrderId,
        OrderChanged changed => changed.OrderId,
        OrderCancelled cancelled => cancelled.OrderId,
        OrderRefunded refunded => refunded.GetChangeId(),
        _ => null,
    };
}
