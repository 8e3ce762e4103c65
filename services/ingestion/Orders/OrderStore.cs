using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Ingestion.Customers;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.RawLog;
using Ecom.Messaging;
using Ecom.Storage.Customers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Orders;

/// <summary>Stores the histories of orders in the table <c>orders</c>.</summary>
internal sealed class OrderStore(NpgsqlDataSource database)
{
    // On a shared browser, a guest's order belongs to whoever was signed in at the time.
    private const string IsOwned = $"""
        owners && (@browsers || @ids)
        and (owners[1] <> all(@shared) or visit_owner(owners[1], placed_at, {PersonScope.Guest}) = any(@ids))
        """;

    private static readonly JsonSerializerOptions _json =
        new(JsonSerializerOptions.Web) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    /// <summary>Locks the orders of a batch until the open transaction ends, and reads their histories.</summary>
    public static async Task<OrderBook> LockAsync(
        NpgsqlConnection connection, IReadOnlyList<ReadEvent> events, CancellationToken cancellation)
    {
        var needed = events.Where(OrderBook.NeedsHistory).SelectMany(OrderBook.GetIds).ToHashSet();
        string[] ids = [.. events.SelectMany(OrderBook.GetIds).Distinct()];
        return new OrderBook(await LockAsync(connection, ids, needed, cancellation));
    }

    /// <summary>Locks orders. Those without a stored history are returned only if they are needed.</summary>
    public static async Task<Dictionary<string, OrderHistory>> LockAsync(
        NpgsqlConnection connection, string[] ids, HashSet<string> needed, CancellationToken cancellation)
    {
        const string Sql = """
            insert into orders (order_id)
            select id from unnest(@ids) as id order by id
            on conflict (order_id) do update set placed_at = orders.placed_at
            returning order_id, history
            """;

        var histories = new Dictionary<string, OrderHistory>();
        while (ids.Length > 0)
        {
            var rows = await connection.QueryAsync<(string Id, string? Json)>(Sql, new { ids }, cancellation);
            string[] logged = [.. rows.Where(row => row.Json is null && needed.Contains(row.Id)).Select(row => row.Id)];
            foreach (var history in rows.Select(row => row.Json).OfType<string>().Select(Parse)
                .Concat(await ReadLogAsync(connection, logged, cancellation)))
            {
                histories[history.OrderId] = history;
            }

            ids = [.. histories.Values.Select(history => history.MovedTo).OfType<string>().Except(histories.Keys)];
            needed.UnionWith(ids);
        }

        await ResolveCustomersAsync(connection, histories.Values, cancellation);
        return histories;
    }

    /// <summary>Writes the locked histories, and releases the events that waited for their orders.</summary>
    public static async Task SaveAsync(NpgsqlConnection connection, OrderBook book, CancellationToken cancellation)
    {
        // An array of arrays would have to be rectangular, so owners are joined with a character that no id contains.
        const string Sql = $"""
            update orders
            set history = saved.history, owners = string_to_array(nullif(saved.owners, ''), e'\n'),
                placed_at = saved.placed_at
            from unnest(@Ids, @Histories, @Owners, @Times) as saved (order_id, history, owners, placed_at)
            where orders.order_id = any(@Ids) and orders.order_id = saved.order_id
                and orders.history is distinct from saved.history;
            insert into order_keys (order_id, event_id)
            select * from unnest(@Ids, @EventIds) as placed (order_id, event_id) where event_id is not null
            on conflict do nothing;
            update rejections set waits_for = '{WaitingEvent.Ready}'
            where waits_for = any(@Arrived) and replayed_at is null and discarded_at is null
            """;

        if (book.Histories.ToArray() is { Length: > 0 } all)
        {
            await connection.ExecuteAsync(
                Sql,
                new
                {
                    Ids = Array.ConvertAll(all, history => history.OrderId),
                    Histories = Array.ConvertAll(all, Serialize),
                    Owners = Array.ConvertAll(all, history => string.Join('\n', history.GetOwners())),
                    Times = Array.ConvertAll(all, history => history.Order?.PlacedAt.ToUniversalTime()),
                    EventIds = Array.ConvertAll(all, history => history.Published.Order?.EventId),
                    Arrived = book.Arrived.Select(id => WaitingEvent.OrderPrefix + id).ToArray(),
                },
                cancellation);
        }
    }

    /// <summary>Returns the stored histories of a customer and their browsers.</summary>
    public static async Task<IReadOnlyList<OrderResponse>> ExportAsync(
        NpgsqlConnection connection, PersonScope scope, CancellationToken cancellation)
    {
        var rows = await connection.QueryAsync<string>(
            $"select history from orders where {IsOwned} order by placed_at", scope, cancellation);
        return [.. rows.Select(Parse).Select(OrderResponses.From)];
    }

    /// <summary>Empties a customer's histories. What remains keeps a repeated order from counting again.</summary>
    public static Task EraseAsync(NpgsqlConnection connection, PersonScope scope, CancellationToken cancellation)
    {
        const string Sql = $"""
            update orders
            set owners = null, placed_at = null, history = json_build_object(
                'orderId', order_id, 'version', history::json -> 'version', 'wasPlaced', history::json -> 'wasPlaced')
            where {IsOwned}
            """;

        return connection.ExecuteAsync(Sql, scope, cancellation);
    }

    /// <summary>Returns the histories of orders by id. That of an unknown order is empty.</summary>
    public async Task<Dictionary<string, OrderHistory>> ReadAsync(string[] ids, CancellationToken cancellation)
    {
        const string Sql = "select history from orders where order_id = any(@ids) and history is not null";
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var histories = (await connection.QueryAsync<string>(Sql, new { ids }, cancellation)).ConvertAll(Parse);
        string[] logged = [.. ids.Except(histories.Select(history => history.OrderId))];
        histories.AddRange(await ReadLogAsync(connection, logged, cancellation));
        await ResolveCustomersAsync(connection, histories, cancellation);
        return histories.ToDictionary(history => history.OrderId);
    }

    public async Task<OrderHistory> ReadAsync(string orderId, CancellationToken cancellation) =>
        (await ReadAsync([orderId], cancellation))[orderId];

    /// <summary>Returns the edits of an order that are still in the log, oldest first.</summary>
    public async Task<IReadOnlyList<OrderRevision>> ReadEditsAsync(string orderId, CancellationToken cancellation)
    {
        const string Sql = "select body, occurred_at from events where kind = 'OrderChanged' and subject = @orderId";

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var rows = await connection.QueryLogAsync<(string Body, DateTime At)>(Sql, new { orderId }, cancellation);
        return
        [
            .. rows.Select(row => (Change: Outbox.Deserialize<OrderChanged>(row.Body), row.At))
                .OrderBy(row => row.Change.Version)
                .Select(row => OrderRevisions.From(row.Change, row.At)).OfType<OrderRevision>(),
        ];
    }

    // A customer may have been merged since the history was stored.
    public static async Task ResolveCustomersAsync(
        NpgsqlConnection connection, IReadOnlyCollection<OrderHistory> histories, CancellationToken cancellation)
    {
        var merged = await MergedCustomers.FindAsync(
            connection, histories.SelectMany(history => history.GetOwners()), cancellation);
        foreach (var history in merged.Count == 0 ? [] : histories)
        {
            history.Published = MessageCustomers.Resolve(history.Published, merged);
            history.Order = MessageCustomers.Resolve(history.Order, merged);
            history.Cancellation = MessageCustomers.Resolve(history.Cancellation, merged);
            history.Refunds = history.Refunds.ConvertAll(report => report with
            {
                Refund = MessageCustomers.Resolve(report.Refund, merged),
                Sent = MessageCustomers.Resolve(report.Sent, merged),
            });
        }
    }

    public static string Serialize(OrderHistory history) => JsonSerializer.Serialize(history, _json);

    public static OrderHistory Parse(string json) => JsonSerializer.Deserialize<OrderHistory>(json, _json)!;

    // An order's key points to its place in the log, and remains when the order is erased.
    public static async Task<IEnumerable<OrderHistory>> ReadLogAsync(
        NpgsqlConnection connection, string[] ids, CancellationToken cancellation)
    {
        const string Sql = """
            select order_id, 'OrderPlaced', (
                select body from events
                where events.transaction_id = order_keys.transaction_id and events.event_id = order_keys.event_id
                limit 1)
            from order_keys where order_id = any(@ids)
            union all select subject, kind, body from events where kind = 'OrderCancelled' and subject = any(@ids)
            union all select subject, kind, body from events where kind = 'OrderRefunded' and subject = any(@ids)
            """;

        var rows = ids.Length == 0
            ? []
            : await connection.QueryLogAsync<(string Id, string Kind, string? Body)>(Sql, new { ids }, cancellation);
        var bodies = rows.ToLookup(row => (row.Id, row.Kind), row => row.Body);
        IEnumerable<T> Read<T>(string id) =>
            bodies[(id, typeof(T).Name)].OfType<string>().Select(Outbox.Deserialize<T>);

        return ids.Select(id =>
        {
            var state = new OrderState
            {
                Order = Read<OrderPlaced>(id).FirstOrDefault(),
                Cancellation = Read<OrderCancelled>(id).FirstOrDefault(),
                Refunds = [.. Read<OrderRefunded>(id).DistinctBy(refund => refund.RefundId)],
            };
            return new OrderHistory
            {
                OrderId = id,
                Published = state,
                WasPlaced = bodies.Contains((id, nameof(OrderPlaced))),
                Order = state.Order is { } order ? order with { Ledger = null } : null,
                Cancellation = state.Cancellation,
                CancelledAsOf = state.Cancellation?.CancelledAt,
                Refunds = [.. state.Refunds.Select(refund => RefundReport.Create(refund, OrderReport.None))],
            };
        });
    }
}
