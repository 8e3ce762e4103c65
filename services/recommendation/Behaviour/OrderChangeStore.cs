using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Orders;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Behaviour;

/// <summary>A change, a cancellation or a refund of an order.</summary>
internal sealed record OrderEvent(InboxEntry Entry, string OrderId, object Message);

/// <summary>
/// Stores cancellations, refunds and new versions of orders. A version takes back all effects of the stored one.
/// </summary>
internal sealed class OrderChangeStore(NpgsqlDataSource database, VisitorStore visitors, OutcomeStore outcomes)
{
    // An order's effects outlast its row, which is then restored from the previous version.
    private const string Restore = """
        insert into bought_orders as o (order_id, visitor, products, day, placed_at)
        select order_id, visitor, products, day, placed_at
        from json_to_recordset(@rows::json) as old (
            order_id text, visitor text, products text[], day date, placed_at timestamptz, received_at timestamptz)
        where received_at < now() - make_interval(days => @MinRetentionDays)
        on conflict (order_id) do update
        set visitor = excluded.visitor, products = excluded.products, day = excluded.day, placed_at = excluded.placed_at
        where o.products = '{}';
        update bought_orders set day = (@days)[array_position(@orders, order_id)]
        where order_id = any(@orders) and day is null
        """;

    // A product that the visitor never dealt with apart from this order leaves their history.
    private const string Remove = """
        with old as (
            select visitor, products, day, placed_at from bought_orders where order_id = any(@orders)
        ), interests as (
            delete from visitor_products p using old
            where p.visitor = old.visitor and product_id = any(old.products) and not bought
                and first_event(p) = old.placed_at and last_event(p) = old.placed_at
        ), days as (
            update product_days d set orders = d.orders - gone.orders
            from (select product_id, day, count(*) as orders from old, unnest(products) product_id group by 1, 2) gone
            where d.product_id = gone.product_id and d.day = gone.day
        ), basket as (
            delete from baskets where ctid = any(array(
                select alike.ctid from (select day, products, count(*) as orders from old group by 1, 2) gone, lateral (
                    select ctid from baskets where day = gone.day and products = gone.products limit orders) alike))
        )
        update bought_orders
        set cancelled = order_id = any(@cancelled), products = '{}', browser = null, recorded_at = now()
        where order_id = any(@orders)
        returning order_id, visitor
        """;

    /// <summary>Applies events of different orders in one transaction.</summary>
    /// <returns>The visitors of each order, before and after.</returns>
    public async Task<ILookup<string, string>> ApplyAsync(
        IReadOnlyList<OrderEvent> events, CancellationToken cancellation)
    {
        const string Current = "select order_id, visitor from bought_orders where order_id = any(@orders)";

        string[] orders = [.. events.Select(one => one.OrderId)];
        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (events.Any(one => one.Message is not OrderRefunded))
        {
            // Other writers lock rows in key order, which taking an order back cannot follow.
            await ErasureLock.TakeAsync(connection, cancellation);

            // After a restore, ingestion asks the inbox which cancellations are missing.
            await InboxEntry.RecordAsync(
                connection, events.Where(one => one.Message is OrderCancelled).Select(one => one.Entry), cancellation);
        }

        var changes = await ChangedOrders.AdvanceAsync(
            connection,
            events.Select(one => one.Message).OfType<OrderChanged>(),
            one => (one.OrderId, one.Version),
            cancellation);
        var changed = await ChangedOrders.FindAsync(connection, orders, cancellation);
        var single = events.Where(one => !changed.Contains(one.OrderId)).Select(one => one.Message).ToArray();
        await RestoreAsync(connection, changes, cancellation);
        await CancelAsync(
            connection,
            [
                .. changes.Select(one => (one.OrderId, one.EventId)),
                .. single.OfType<OrderCancelled>().Select(one => (one.OrderId, one.EventId)),
            ],
            cancellation);
        await PurchaseStore.SaveRefundsAsync(connection, changes, single.OfType<OrderRefunded>(), cancellation);
        var former = await ReplaceAsync(connection, events[0].Entry, changes, cancellation);
        var current = await connection.QueryAsync<(string OrderId, string? Visitor)>(
            Current, new { orders }, cancellation);
        await connection.CommitAsync(cancellation);
        return former.Union(current).Where(one => one.Visitor is not null)
            .ToLookup(one => one.OrderId, one => one.Visitor!);
    }

    private static OrderPlaced[] GetOrders(IEnumerable<OrderState> states) =>
        [.. states.Select(state => state.Order).OfType<OrderPlaced>().Where(order => !order.Source.IsBot)];

    private static async Task RestoreAsync(
        NpgsqlConnection connection, OrderChanged[] changes, CancellationToken cancellation)
    {
        var previous = GetOrders(changes.Select(one => one.Previous));
        if (previous is [])
        {
            return;
        }

        var merged = await MergedCustomers.FindAsync(connection, previous.Select(one => one.CustomerId), cancellation);
        var old = (
            from order in previous
            let customer = merged.GetValueOrDefault(order.CustomerId ?? "") ?? order.CustomerId
            let one = Basket.From(order with { CustomerId = customer })
            select new { one.OrderId, one.Visitor, one.Products, one.Day, one.PlacedAt, order.ReceivedAt }).ToArray();
        var values = new
        {
            rows = JsonRows.Serialize(old),
            orders = Array.ConvertAll(old, one => one.OrderId),
            days = Array.ConvertAll(old, one => one.Day.ToDateTime(TimeOnly.MinValue)),
            OrderStore.MinRetentionDays,
        };
        await connection.ExecuteAsync(Restore, values, cancellation);
    }

    private static async Task CancelAsync(
        NpgsqlConnection connection, (string OrderId, Guid EventId)[] orders, CancellationToken cancellation)
    {
        if (orders is not [])
        {
            await OrderStore.CancelAsync(connection, Array.ConvertAll(orders, one => one.OrderId), cancellation);
            await OutcomeStore.CancelAsync(connection, orders, cancellation);
        }
    }

    private async Task<List<(string OrderId, string? Visitor)>> ReplaceAsync(
        NpgsqlConnection connection, InboxEntry entry, OrderChanged[] changes, CancellationToken cancellation)
    {
        if (changes is [])
        {
            return [];
        }

        var orders = Array.ConvertAll(changes, one => one.OrderId);
        string[] cancelled = [.. changes.Where(one => one.Current.Cancellation is not null).Select(one => one.OrderId)];
        var former = await connection.QueryAsync<(string, string?)>(Remove, new { orders, cancelled }, cancellation);
        var placed = GetOrders(changes.Select(one => one.Current));
        if (placed is not [])
        {
            // The first version has settled whether the order is a repeat.
            var updates = placed.Select(order => VisitorUpdate.From(entry, order))
                .Select(update => update with { Days = [.. update.Days.Select(day => day with { Visitor = null })] });
            await visitors.WriteAsync(connection, [.. updates], cancellation);
            var credits = placed.SelectMany(order => OutcomeEvent.From(order with { EventId = Guid.NewGuid() }));
            await outcomes.WriteAsync(connection, credits, cancellation);
        }

        return former;
    }
}
