using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Ledger;
using Ecom.Messaging;
using Ecom.Messaging.Fills;
using Ecom.Profiling.Behaviour;
using Ecom.Profiling.Events;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Migrations;

/// <summary>
/// Stores the events and order details that earlier releases left out. It changes no totals, so a message that also
/// arrives from the bus counts once.
/// </summary>
internal sealed class EventFillStore(NpgsqlDataSource database, CustomerHistoryWriter history, TimeProvider clock)
    : IFill
{
    // The marks are those of an import, so nothing is announced.
    private const string Mark = $"""
        insert into changed_customers (customer_id, live, visit, imported_at)
        select customer_id, false, false, now() from ({EventStore.Owners}) owners
        """;

    private const string IsCurrent =
        "sent.version = coalesce((select version from changed_orders where order_id = stored.order_id), 1)";

    private const string CompleteOrders = $"""
        with touched as (
            update orders stored
            set quantities = line.quantities, amounts = line.amounts, costs = line.costs, net_sales = sent.net,
                net_amounts = line.net_amounts, discounted = sent.discounted,
                properties = case when coalesce(customer_id, anonymous_id) is not null then sent.properties::jsonb end
            from unnest(@Ids, @Versions, @Lines, @Properties, @Net, @Discounted)
                as sent (id, version, lines, properties, net, discounted)
            cross join {LineDetails.Columns}
            where order_id = sent.id and stored.net_sales is null and stored.products = line.products and {IsCurrent}
            returning customer_id, anonymous_id)
        {Mark} where {EventStore.IsUsed}
        """;

    private const string CompleteRefunds = $"""
        with touched as (
            update refunds stored set products = line.products, quantities = line.quantities, amounts = line.amounts
            from unnest(@Ids, @Versions, @Lines) as sent (id, version, lines) cross join {LineDetails.Columns}
            where refund_id = sent.id and stored.quantities is null and {IsCurrent}
            returning customer_id, anonymous_id)
        {Mark} where {EventStore.IsUsed}
        """;

    public string Name => "events";

    public IAsyncEnumerable<LogPage> ReadAsync(MessageLog log, string? cursor, CancellationToken cancellation) =>
        log.ReadEventsAsync(cursor, cancellation);

    public async Task FillAsync(object[] messages, CancellationToken cancellation)
    {
        messages = Array.FindAll(
            messages,
            one => one is InteractionsRecorded or CustomEventsRecorded or OrderPlaced or OrderRefunded or OrderChanged);
        var mark = $"""
            touched as (
                select customer_id, anonymous_id from added where {EventStore.IsUsed}
                    or name = any({Cart.EventNames}) and at >= '{clock.GetUtcNow() - Cart.Lifetime:O}')
            {Mark}
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        var (resolved, _, erased) = await history.ResolveAsync(connection, messages, cancellation);
        await CompleteAsync(connection, messages, cancellation);
        await using var batch = new NpgsqlBatch(connection);
        EventStore.AddCounted(batch, resolved, erased, mark);
        if (batch.BatchCommands.Count > 0)
        {
            await batch.ExecuteNonQueryAsync(cancellation);
        }

        await connection.CommitAsync(cancellation);
    }

    private static async Task CompleteAsync(
        NpgsqlConnection connection, object[] messages, CancellationToken cancellation)
    {
        var changes = messages.OfType<OrderChanged>().ToArray();
        (OrderPlaced Order, int Version)[] orders =
        [
            .. messages.OfType<OrderPlaced>().Select(order => (order, 1)),
            .. changes.Where(one => one.Current.Order is not null).Select(one => (one.Current.Order!, one.Version)),
        ];
        (OrderRefunded Refund, int Version)[] refunds =
        [
            .. messages.OfType<OrderRefunded>().Select(refund => (refund, 1)),
            .. changes.SelectMany(one => one.Current.Refunds, (one, refund) => (refund, one.Version)),
        ];
        await connection.ExecuteAsync(
            CompleteOrders,
            new
            {
                Ids = Array.ConvertAll(orders, one => one.Order.OrderId),
                Versions = Array.ConvertAll(orders, one => one.Version),
                Lines = Array.ConvertAll(orders, one => LineDetails.ToJson(one.Order)),
                Properties = Array.ConvertAll(orders, one => EventProperties.From(one.Order)),
                Net = Array.ConvertAll(orders, one => one.Order.GetEntries().SumNetSales()),
                Discounted = Array.ConvertAll(orders, one => CustomerHistoryWriter.IsDiscounted(one.Order)),
            },
            cancellation);
        await connection.ExecuteAsync(
            CompleteRefunds,
            new
            {
                Ids = Array.ConvertAll(refunds, one => one.Refund.RefundId),
                Versions = Array.ConvertAll(refunds, one => one.Version),
                Lines = Array.ConvertAll(refunds, one => LineDetails.ToJson(one.Refund.Lines)),
            },
            cancellation);
    }
}
