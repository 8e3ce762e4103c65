using Ecom.Messaging;
using Ecom.Messaging.Pages;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Sales;

/// <summary>Stores returned goods in the table <c>return_lines</c>, where an order's highest version wins.</summary>
internal sealed class ReturnStore
{
    private const int MaxMessages = Page.MaxItems;

    // The statements form one transaction, and the first makes other writers wait.
    private const string Save = """
        update return_state set changes = changes + 1;

        with advanced as (
            insert into return_versions
            select order_id, max(version) from unnest(@orders, @versions) as sent (order_id, version)
            where version > 1
            group by order_id
            on conflict (order_id) do update set version = excluded.version
            where return_versions.version < excluded.version
            returning order_id
        ), removed as (
            delete from return_lines where order_id = any(array(select order_id from advanced)) returning product_id
        )
        insert into stale_projections select product_id from removed;

        with added as (
            insert into return_lines
            select line.*
            from jsonb_array_elements(@rows::jsonb) as sent, jsonb_populate_record(null::return_lines, sent) as line
            where (sent ->> 'version')::int
                = coalesce((select version from return_versions where order_id = line.order_id), 1)
            on conflict do nothing
            returning product_id, imported
        )
        insert into stale_projections select product_id from added where not imported;
        """;

    private readonly NpgsqlDataSource _database;
    private readonly MessageBatcher<OrderReturns> _batcher;

    public ReturnStore(NpgsqlDataSource database) =>
        (_database, _batcher) = (database, new MessageBatcher<OrderReturns>(MaxMessages, SaveAllAsync));

    /// <summary>Saves a message, batched with others. Messages may repeat and arrive in any order.</summary>
    public Task SaveAsync(OrderReturns message, CancellationToken cancellation) =>
        _batcher.WriteAsync(message, cancellation);

    public Task SaveAllAsync(IReadOnlyList<OrderReturns> messages, CancellationToken cancellation) =>
        _database.ExecuteAsync(
            Save,
            new
            {
                orders = messages.Select(one => one.OrderId).ToArray(),
                versions = messages.Select(one => one.Version).ToArray(),
                rows = JsonRows.Serialize(messages.SelectMany(one => one.GetRows())),
            },
            cancellation);
}
