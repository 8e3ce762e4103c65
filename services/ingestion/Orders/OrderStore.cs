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
        string[] ids = [.. events.SelectMany(OrderBook.GetIds).Distinct()];
        return new OrderBook(await LockAsync(connection, ids, cancellation));
    }

    /// <summary>Locks orders, and returns their histories by id. That of an unknown order is empty.</summary>
    public static async Task<Dictionary<string, OrderHistory>> LockAsync(
        NpgsqlConnection connection, string[] ids, CancellationToken cancellation)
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
            foreach (var (id, json) in await connection.QueryAsync<(string, string?)>(Sql, new { ids }, cancellation))
            {
                histories[id] = json is null ? new() { OrderId = id } : Parse(json);
            }

            ids = [.. histories.Values.Select(history => history.MovedTo).OfType<string>().Except(histories.Keys)];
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
                placed_at = saved.placed_at, unchosen = saved.unchosen
            from unnest(@Ids, @Histories, @Owners, @Times, @Unchosen)
                as saved (order_id, history, owners, placed_at, unchosen)
            where orders.order_id = any(@Ids) and orders.order_id = saved.order_id
                and (orders.history, orders.unchosen) is distinct from (saved.history, saved.unchosen);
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
                    Unchosen = Array.ConvertAll(all, history => (short)history.GetUnchosen()),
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
            set owners = null, placed_at = null, unchosen = 0, history = json_build_object(
                'orderId', order_id, 'version', history::json -> 'version', 'wasPlaced', history::json -> 'wasPlaced',
                'erasedOrderDay', date_trunc('day', placed_at, 'UTC'))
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
        string[] unknown = [.. ids.Except(histories.Select(history => history.OrderId))];
        histories.AddRange(unknown.Select(id => new OrderHistory { OrderId = id }));
        await ResolveCustomersAsync(connection, histories, cancellation);
        return histories.ToDictionary(history => history.OrderId);
    }

    public async Task<OrderHistory> ReadAsync(string orderId, CancellationToken cancellation) =>
        (await ReadAsync([orderId], cancellation))[orderId];

    /// <summary>Returns the edits of an order that are still in the log, oldest first.</summary>
    public async Task<IReadOnlyList<OrderRevision>> ReadEditsAsync(string orderId, CancellationToken cancellation)
    {
        const string Sql = "select body, occurred_at from events where kind = 'OrderChanged' and subject = @orderId";

        var rows = await database.QueryLogAsync<(string Body, DateTime At)>(Sql, new { orderId }, cancellation);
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
}
