using Ecom.Analytics.Sales;
using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Messaging.Fills;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Migrations;

/// <summary>Adds sales channels to the orders that earlier releases stored.</summary>
/// <remarks>It changes nothing else, because writing an order again would lose a visit that has expired.</remarks>
internal sealed class SalesChannelFillStore(NpgsqlDataSource database) : IFill
{
    public string Name => "sales-channels";

    public IAsyncEnumerable<LogPage> ReadAsync(MessageLog log, string? cursor, CancellationToken cancellation) =>
        log.ReadEventsAsync(cursor, cancellation, $"limit=2000&kinds={nameof(OrderPlaced)},{nameof(OrderChanged)}");

    public async Task FillAsync(object[] messages, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.TakeAsync(connection, cancellation);
        await WriteAsync(connection, messages.Select(GetVersion).ToLookup(one => one.Order?.OrderId), cancellation);
        await connection.CommitAsync(cancellation);
    }

    private static (int Version, OrderPlaced? Order) GetVersion(object message) =>
        message is OrderChanged change ? (change.Version, change.Current.Order) : (0, (OrderPlaced)message);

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
