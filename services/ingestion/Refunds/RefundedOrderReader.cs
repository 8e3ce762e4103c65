using Ecom.Contracts.Orders;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.RawLog;
using Ecom.Messaging;
using Npgsql;

namespace Ecom.Ingestion.Refunds;

/// <summary>Completes refunds from their orders in the raw log and attributes them to the orders' customers.</summary>
internal static class RefundedOrderReader
{
    /// <summary>
    /// Returns the events with incomplete refunds completed from their orders, or rejected if a required order is
    /// unknown.
    /// </summary>
    public static async Task<IReadOnlyList<ReadEvent>> CompleteAsync(
        NpgsqlConnection connection, IReadOnlyList<ReadEvent> events, CancellationToken cancellation)
    {
        var ids = events.Select(GetOrderId).OfType<string>().Distinct().ToArray();
        if (ids.Length == 0)
        {
            return events;
        }

        var orders = await FindAsync(connection, ids, cancellation);
        foreach (var order in events.Select(read => read.Message).OfType<OrderPlaced>())
        {
            orders.TryAdd(order.OrderId, order);
        }

        var returned = await ReturnedGoodsReader.FindAsync(connection, events, cancellation);
        return [.. events.Select(read =>
        {
            if (GetOrderId(read) is not { } id)
            {
                return read;
            }

            var order = orders.GetValueOrDefault(id);
            var owned = order is null ? read : AssignToOwner(read, order);
            var complete = owned.FromOrder is { } rest ? RefundCompletion.Complete(owned, rest, order, returned) : owned;
            returned.Add(complete);
            return complete;
        })];
    }

    private static string? GetOrderId(ReadEvent read) => (read.Message as OrderRefunded)?.OrderId;

    // A back office may send a refund under its own user id, which does not identify the customer.
    private static ReadEvent AssignToOwner(ReadEvent read, OrderPlaced order) => read with
    {
        CustomerId = order.CustomerId,
        AnonymousId = order.AnonymousId,
        Link = null,
        Message = (OrderRefunded)read.Message! with
        {
            CustomerId = order.CustomerId,
            AnonymousId = order.AnonymousId,
            PartitionKey = order.CustomerId ?? order.OrderId,
        },
    };

    // An order's key row points to its location in the log.
    private static async Task<Dictionary<string, OrderPlaced>> FindAsync(
        NpgsqlConnection connection, string[] ids, CancellationToken cancellation)
    {
        const string Sql = """
            select body from order_keys
            cross join lateral (
                select body from events
                where events.transaction_id = order_keys.transaction_id and events.event_id = order_keys.event_id
                limit 1) as placed
            where order_id = any(@ids)
            """;

        var bodies = await connection.QueryLogAsync<string>(Sql, new { ids }, cancellation);
        return bodies.Select(Outbox.Deserialize<OrderPlaced>).ToDictionary(order => order.OrderId);
    }
}
