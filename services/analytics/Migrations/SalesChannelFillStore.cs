using Ecom.Analytics.Sales;
using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Migrations;

/// <summary>Adds sales channels to stored orders, and tracks the progress in <c>sales_channel_fill</c>.</summary>
/// <remarks>It changes nothing else, because writing an order again would lose a visit that has expired.</remarks>
internal sealed class SalesChannelFillStore(NpgsqlDataSource database)
{
    /// <summary>Returns whether the fill is unfinished, and the cursor of its next page.</summary>
    public async Task<(bool IsOpen, string? Cursor)> ReadAsync(CancellationToken cancellation) =>
        await database.QueryAsync<string?>("table sales_channel_fill", null, cancellation) is [var cursor]
            ? (true, cursor)
            : (false, null);

    public async Task SaveAsync(LogPage page, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.TakeAsync(connection, cancellation);
        await WriteAsync(connection, page.Messages.Select(Parse).ToLookup(one => one.Order?.OrderId), cancellation);
        await connection.ExecuteAsync(
            page.CaughtUp ? "delete from sales_channel_fill" : "update sales_channel_fill set cursor = @Next",
            new { page.Next },
            cancellation);
        await connection.CommitAsync(cancellation);
    }

    private static (int Version, OrderPlaced? Order) Parse(LogMessage message) =>
        message.Name == nameof(OrderChanged) && message.As<OrderChanged>() is var change
            ? (change.Version, change.Current.Order)
            : (0, message.As<OrderPlaced>());

    private static async Task WriteAsync(
        NpgsqlConnection connection,
        ILookup<string?, (int Version, OrderPlaced? Order)> versions,
        CancellationToken cancellation)
    {
        const string Update = """
            update orders set ledger = json from unnest(@keys, @ledgers) as known (key, json) where order_key = key;
            update sales set sales_channel = name from unnest(@keys, @names) as known (key, name) where order_id = key
            """;

        var stored = await connection.QueryAsync<(string Key, string Json)>(
            "select order_key, ledger from orders where order_key = any(@keys)",
            new { keys = versions.Select(order => order.Key).OfType<string>().ToArray() },
            cancellation);
        var (keys, ledgers, names) = (new List<string>(), new List<string>(), new List<string>());
        foreach (var (key, json) in stored)
        {
            var record = OrderRecord.Parse(json);
            var name = versions[key].LastOrDefault(one => one.Version == record.Version).Order?.Affiliation;
            if (name is not null && record.Order is { SalesChannel: null })
            {
                record.Order = record.Order with { SalesChannel = name };
                keys.Add(key);
                ledgers.Add(record.ToJson());
                names.Add(name);
            }
        }

        await connection.ExecuteAsync(
            Update, new { keys = keys.ToArray(), ledgers = ledgers.ToArray(), names = names.ToArray() }, cancellation);
    }
}
