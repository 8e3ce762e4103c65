using System.Text.Json;
using Ecom.Storage.Customers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Connectors.Holds;

/// <summary>Stores the holds in the table <c>order_holds</c>.</summary>
internal sealed class HoldStore(NpgsqlDataSource database, TimeProvider clock)
{
    public const int MaxListed = 100;

    private const int BatchSize = 20;
    private const int KeepDays = 180;

    public Task<List<OrderHold>> ListAsync(string? connectorId, string[] orderIds, CancellationToken cancellation) =>
        database.QueryAsync<OrderHold>(
            $"""
            select order_id, connector_id, state, detail, changed_at, next_at from order_holds
            where connector_id = coalesce(@connectorId, connector_id)
                {(orderIds is [] ? "" : "and order_id = any(@orderIds)")}
            order by next_at is null, changed_at desc, order_id limit {MaxListed}
            """,
            new { connectorId, orderIds },
            cancellation);

    public Task AddSignalAsync(CancellationToken cancellation) =>
        database.ExecuteAsync("update hold_signals set received = received + 1", null, cancellation);

    /// <summary>Returns how often fraud has said that its answer may have changed.</summary>
    public Task<long> CountSignalsAsync(CancellationToken cancellation) =>
        database.ExecuteScalarAsync<long>("select received from hold_signals", null, cancellation);

    /// <summary>Returns the orders that a verdict can still change.</summary>
    public Task<List<string>> ListUnreleasedAsync(CancellationToken cancellation) => database.QueryAsync<string>(
        "select distinct order_id from order_holds where is_wanted or next_at is not null", null, cancellation);

    /// <summary>Schedules a write for each order whose wanted state has changed.</summary>
    /// <param name="orders">What fraud says now.</param>
    /// <param name="connectorIds">The connectors that may start new holds.</param>
    /// <param name="cancellation">Cancels the write.</param>
    public Task RecordAsync(IReadOnlyList<ScreenedOrder> orders, string[] connectorIds, CancellationToken cancellation)
    {
        const string Sql = $"""
            update order_holds
            set is_wanted = not is_wanted, is_lifted = is_lifted and (is_wanted or next_at is not null),
                state = case when is_wanted then '{HoldStates.Releasing}' else '{HoldStates.Holding}' end,
                detail = null, failures = 0, changed_at = @now, next_at = @now
            where (is_wanted and order_id = any(@cleared)) or (not is_wanted and order_id = any(@held));

            insert into order_holds (connector_id, key, order_id, state, changed_at, next_at)
            select connector_id, key, value::jsonb ->> 0, '{HoldStates.Holding}', @now, @now from connector_objects
            where key like 'order:%' and value = any(@heldAsJson) and connector_id = any(@connectorIds)
            on conflict do nothing;
            """;

        string[] held = [.. orders.Where(one => one.IsHeld).Select(one => one.OrderId)];
        string[] cleared = [.. orders.Where(one => !one.IsHeld).Select(one => one.OrderId)];
        var heldAsJson = Array.ConvertAll(held, id => JsonSerializer.Serialize(id));
        return database.ExecuteAsync(
            Sql, new { held, cleared, heldAsJson, connectorIds, now = clock.GetUtcNow() }, cancellation);
    }

    /// <summary>Records that someone in the shop has ended Ecom's hold.</summary>
    public Task RecordLiftAsync(string id, string? vendorId, CancellationToken cancellation) => database.ExecuteAsync(
        """
        update order_holds set is_lifted = true, next_at = coalesce(next_at, @now)
        where connector_id = @id and key = @key and not is_lifted
        """,
        new { id, key = $"order:{vendorId}", now = clock.GetUtcNow() },
        cancellation);

    public Task<List<DueHold>> ListDueAsync(string id, CancellationToken cancellation) => database.QueryAsync<DueHold>(
        """
        select substring(key from ':(.*)') as vendor_id, order_id, is_wanted, is_lifted, failures from order_holds
        where connector_id = @id and next_at <= @now order by failures, next_at limit @BatchSize
        """,
        new { id, now = clock.GetUtcNow(), BatchSize },
        cancellation);

    /// <summary>Stores a result. A hold that was lifted meanwhile stays due.</summary>
    public Task SaveAsync(string id, DueHold hold, HoldResult result, CancellationToken cancellation)
    {
        const string Sql = """
            update order_holds
            set state = @State, detail = @Detail, failures = @failures, next_at = @next,
                changed_at = case when state = @State then changed_at else @now end
            where connector_id = @id and key = 'order:' || @VendorId and is_lifted = @IsLifted
            """;

        var now = clock.GetUtcNow();
        var (failures, next) = (result.HasFailed ? hold.Failures + 1 : 0, now + result.RetryAfter);
        var values = new { id, hold.VendorId, hold.IsLifted, result.State, result.Detail, failures, next, now };
        return database.ExecuteAsync(Sql, values, cancellation);
    }

    /// <summary>Moves all unfinished writes of a connector to a time.</summary>
    public Task ScheduleAsync(string id, DateTimeOffset at, CancellationToken cancellation) => database.ExecuteAsync(
        "update order_holds set next_at = @at where connector_id = @id and next_at is not null",
        new { id, at },
        cancellation);

    public Task PruneAsync(CancellationToken cancellation) => database.ExecuteAsync(
        "delete from order_holds where changed_at < @before",
        new { before = clock.GetUtcNow().AddDays(-KeepDays) },
        cancellation);
}
