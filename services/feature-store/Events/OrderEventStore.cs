using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Ledger;
using Ecom.Storage.Orders;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.FeatureStore.Events;

/// <summary>Finds and deletes the events of orders, in the open transaction.</summary>
internal static class OrderEventStore
{
    private const string OrderId = "case kind when 'OrderRefunded' then order_id else reference end";

    private const string OfOrders = $"""
        kind in ('OrderPlaced', 'OrderCancelled', 'OrderRefunded') and ({OrderId} = any(@orders)
            or ({OrderId} is null and '{OrderFacts.RefundPrefix}' || reference = any(@orders)))
        """;

    /// <summary>Removes the messages of changed orders, except those that are stored as the newest version.</summary>
    /// <param name="connection">The connection.</param>
    /// <param name="messages">The messages.</param>
    /// <param name="keepStored">Whether the exception applies. It does not to messages that are to be stored.</param>
    /// <param name="cancellation">The cancellation token.</param>
    public static async Task<IReadOnlyList<RecordedMessage>> WithoutReplacedAsync(
        NpgsqlConnection connection,
        IReadOnlyList<RecordedMessage> messages,
        bool keepStored,
        CancellationToken cancellation)
    {
        var changed = await ChangedOrders.FindAsync(connection, messages.Select(GetOrderId), cancellation);
        if (changed.Count == 0)
        {
            return messages;
        }

        var stored = !keepStored ? [] : await connection.QueryAsync<Guid>(
            $"select id from shop_events where {OfOrders}", new { orders = changed.ToArray() }, cancellation);
        return [.. messages.Where(one => !changed.Contains(GetOrderId(one)) || stored.Contains(one.Events[0].Id))];
    }

    /// <summary>Deletes and returns the events of orders, apart from those with the given ids.</summary>
    public static ValueTask<List<RecordedMessage>> DeleteAsync(
        NpgsqlConnection connection, OrderChanged[] changes, Guid[] kept, CancellationToken cancellation)
    {
        // An order that has left ingestion's log stays here when its refunds change.
        var orders = Array.ConvertAll(changes, one => one.OrderId);
        var known = changes.Where(one => one.Removed || (one.Previous.Order ?? one.Current.Order) is not null)
            .Select(one => one.OrderId).ToArray();

        // "is true" keeps the pairs out of the index, which would try each id with each time in each month.
        var command = new NpgsqlCommand(
            $"""
            with old as materialized (
                select at, id from shop_events
                where {OfOrders} and id <> all(@kept) and (kind <> 'OrderPlaced' or reference = any(@known)))
            delete from shop_events
            where at = any(array(select at from old)) and ((at, id) in (select at, id from old)) is true
            returning {EventRow.Columns}
            """,
            connection);
        command.Parameters.AddWithValue(nameof(orders), orders);
        command.Parameters.AddWithValue(nameof(kept), kept);
        command.Parameters.AddWithValue(nameof(known), known);
        return EventHistoryReader.GroupMessagesAsync(command, cancellation).ToListAsync(cancellation);
    }

    /// <summary>Reads the events of all orders of some entities since an instant.</summary>
    public static ValueTask<List<RecordedMessage>> ReadAsync(
        NpgsqlConnection connection,
        IGrouping<EntityKind, EntityKey> entities,
        DateTimeOffset from,
        CancellationToken cancellation)
    {
        var command = new NpgsqlCommand(
            $"""
            select {EventRow.Columns} from shop_events
            where {EventRow.GetColumn(entities.Key)} = any($1) and kind = any($2) and at >= $3
            order by message_id
            """,
            connection);
        command.Parameters.Add(new() { Value = entities.Select(entity => entity.Id).ToArray() });
        command.Parameters.Add(new() { Value = ShopEvents.OrderKinds.Select(kind => kind.ToString()).ToArray() });
        command.Parameters.Add(new() { Value = from.UtcDateTime });
        return EventHistoryReader.GroupMessagesAsync(command, cancellation).ToListAsync(cancellation);
    }

    private static string? GetOrderId(RecordedMessage message) => message.Events switch
    {
        [{ Kind: ShopEventKind.OrderRefunded or ShopEventKind.ProductReturned } refund, ..] =>
            refund.Order ?? OrderFacts.RefundPrefix + refund.Reference,
        [var first, ..] when ShopEvents.OrderKinds.Contains(first.Kind) => first.Reference,
        _ => null,
    };
}
