using Ecom.Forecasting.Api;
using Ecom.Forecasting.Sales;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Events;

/// <summary>Stores the days with unusual sales in the table <c>events</c>.</summary>
internal sealed class EventStore(NpgsqlDataSource database)
{
    /// <summary>Returns the events that end on or after a day, ordered by first day.</summary>
    /// <param name="from">The day, or null for all events.</param>
    /// <param name="skip">The number of rows to skip.</param>
    /// <param name="count">The maximum number of rows.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<SalesEvent>> ReadAsync(
        DateOnly? from, int skip, int count, CancellationToken cancellation)
    {
        const string Sql = """
            select * from events
            where @from::date is null or last_day >= @from
            order by first_day, event_id
            offset @skip limit @count
            """;

        return await database.QueryAsync<SalesEvent>(Sql, new { from, skip, count }, cancellation);
    }

    public Task<long> CountAsync(DateOnly? from, CancellationToken cancellation) => database.ExecuteScalarAsync<long>(
        "select count(*) from events where @from::date is null or last_day >= @from", new { from }, cancellation);

    /// <returns>Null if the event does not exist.</returns>
    public async Task<SalesEvent?> FindAsync(string eventId, CancellationToken cancellation)
    {
        return await database.QuerySingleOrDefaultAsync<SalesEvent>(
            "select * from events where event_id = @eventId", new { eventId }, cancellation);
    }

    /// <summary>Adds or replaces an event.</summary>
    /// <returns>False if no product is in its category.</returns>
    public async Task<bool> SaveAsync(SalesEvent sent, CancellationToken cancellation)
    {
        const string Sql = $"""
            insert into events (event_id, name, kind, category, first_day, last_day, updated_at, updated_by)
            select @EventId, @Name, @Kind, @Category, @FirstDay, @LastDay, @UpdatedAt, @UpdatedBy
            where @Category::text is null or exists (select from products where {StockStore.InCategory})
            on conflict (event_id) do update
            set name = excluded.name, kind = excluded.kind, category = excluded.category,
                first_day = excluded.first_day, last_day = excluded.last_day, updated_at = excluded.updated_at,
                updated_by = excluded.updated_by
            """;

        return await GetRow(sent.EventId).ChangeAsync(database, Sql, sent, cancellation) > 0;
    }

    /// <returns>False if the event does not exist.</returns>
    public async Task<bool> DeleteAsync(string eventId, CancellationToken cancellation)
    {
        return await GetRow(eventId).ChangeAsync(
            database, "delete from events where event_id = @eventId", new { eventId }, cancellation) > 0;
    }

    private static AuditedRow GetRow(string eventId) => new(
        $"shop-event:{eventId}",
        "select * from events where event_id = @eventId");
}
