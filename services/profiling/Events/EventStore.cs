using System.Text.Json;
using Ecom.Contracts.Behaviour;
using Ecom.Features;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Events;

/// <summary>Stores interactions and custom events in the table <c>events</c>. Each event is stored once.</summary>
internal sealed class EventStore(NpgsqlDataSource database, TimeProvider clock)
{
    /// <summary>The functions with which conditions read events.</summary>
    public const string CountFunction = "count_events", SinceFunction = "minutes_since";

    /// <summary>Selects the names of events, and then null, by skipping through the index.</summary>
    public const string Names = """
        with recursive names as (
            select min(name collate "C") as name from events
            union all
            select (select min(name collate "C") from events where name collate "C" > names.name)
            from names where name is not null)
        select name from names
        """;

    /// <summary>Whether an audience may depend on stored events.</summary>
    public const string IsUsed = $"""
        exists (select from audiences
            where retired_at is null and condition ~ '{CountFunction}|{SinceFunction}')
        """;

    /// <summary>Selects the customers who may own the rows of "touched".</summary>
    public const string Owners = """
        select customer_id from touched where customer_id is not null
        union
        select customer_id from customer_browsers where anonymous_id = any(array(select anonymous_id from touched))
        """;

    private const int BatchSize = 10_000;

    /// <summary>Adds the events of messages from the bus, except those of bots and erased people.</summary>
    /// <remarks>If the log has supplied one of them first, it was wrongly taken to be in the totals.</remarks>
    public static void Add(NpgsqlBatch batch, IEnumerable<object> messages, ErasedSet erased) =>
        Add(batch, messages, erased, owner => $"""
            {BuildInsert(isInTotals: false)}
            on conflict ({owner}, name, at, event_id) where {owner} is not null
            do update set is_in_totals = false where events.is_in_totals
            """);

    /// <summary>Adds events from the log, which are already in the totals.</summary>
    /// <param name="batch">The batch.</param>
    /// <param name="messages">The messages.</param>
    /// <param name="erased">The people to leave out.</param>
    /// <param name="rest">The rest of a "with" statement, which can read the rows "added".</param>
    public static void AddCounted(NpgsqlBatch batch, IEnumerable<object> messages, ErasedSet erased, string rest) =>
        Add(batch, messages, erased, _ => $"""
            with added as (
                {BuildInsert(isInTotals: true)} on conflict do nothing returning customer_id, anonymous_id, name, at
            ), {rest}
            """);

    /// <summary>Replaces the events from before a time with totals, and has their audiences updated.</summary>
    public async Task PruneAsync(DateTimeOffset before, CancellationToken cancellation)
    {
        const string Sql = $"""
            with names as ({Names}), touched as (
                delete from events where ctid = any(array(
                    select old.ctid from names cross join lateral (
                        select ctid from events where name collate "C" = names.name and at < @before
                        order by at limit @BatchSize) old
                    limit @BatchSize))
                returning customer_id, anonymous_id, at, name, product_id, quantity, properties, is_in_totals
            ), {ActivityQuery.AddToTotals}, marked as (
                insert into changed_customers (customer_id, live, visit)
                select customer_id, false, false from ({Owners}) owners where {IsUsed}
            )
            select count(*) = @BatchSize from touched
            """;

        var since = clock.GetUtcNow().AddDays(-ActivityQuery.ActiveDays);
        bool hasMore;
        do
        {
            hasMore = await database.ExecuteScalarAsync<bool>(Sql, new { before, since, BatchSize }, cancellation);
        }
        while (hasMore);
    }

    /// <summary>Returns a customer's events, order lines and cart, for an export.</summary>
    public async Task<JsonElement> ExportAsync(DataSubject subject, CancellationToken cancellation)
    {
        const string Sql = """
            select json_strip_nulls(json_build_object(
                'events', array(
                    select json_build_object('name', name, 'at', at, 'productId', product_id, 'products', products,
                        'quantity', quantity, 'price', price, 'properties', properties)
                    from (
                        select e.* from events e where customer_id = @Id
                        union all
                        select e.* from customer_browsers b join events e using (anonymous_id)
                        where b.customer_id = @Id and owns(b, at)
                        union
                        select * from events where anonymous_id = any(@AnonymousIds || @Id)
                            and (anonymous_id = any(@AnonymousIds) or (at >= @From and at < @Until))) own
                    order by at),
                'orders', array(
                    select json_build_object('orderId', order_id, 'at', placed_at, 'products', products,
                        'quantities', quantities, 'amounts', amounts, 'properties', properties)
                    from (
                        select o.* from orders o where customer_id = @Id
                        union all
                        select o.* from customer_browsers b join orders o using (anonymous_id)
                        where b.customer_id = @Id and owns(b, placed_at)
                        union
                        select o.* from orders o where anonymous_id = any(@AnonymousIds || @Id)
                            and (anonymous_id = any(@AnonymousIds) or (placed_at >= @From and placed_at < @Until))) own
                    order by placed_at),
                'cart', (
                    select json_build_object(
                        'updatedAt', updated_at, 'products', products, 'quantities', quantities, 'amounts', amounts)
                    from carts where customer_id = @Id)))::text
            """;

        return JsonElement.Parse(await database.QuerySingleAsync<string>(Sql, subject, cancellation));
    }

    private static string BuildInsert(bool isInTotals) => $"""
        insert into events (
            event_id, at, customer_id, anonymous_id, name, product_id, quantity, price, properties, products,
            is_in_totals)
        select event_id, at, customer_id, anonymous_id, name, product_id, quantity, price, properties::jsonb,
            case when products is not null then array(select json_array_elements_text(products::json)) end, {isInTotals}
        from unnest($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)
            as e (event_id, at, customer_id, anonymous_id, name, product_id, quantity, price, properties, products)
        order by event_id
        """;

    // Customers and browsers have separate unique indexes, so each column of owners gets its own statement.
    private static void Add(
        NpgsqlBatch batch, IEnumerable<object> messages, ErasedSet erased, Func<string, string> buildSql)
    {
        var byColumn = messages.SelectMany(ToRows)
            .Where(row => (row.Customer ?? row.Browser) is { } owner && !erased.Covers(owner, row.At))
            .DistinctBy(row => (row.Id, row.Name, row.Customer ?? row.Browser))
            .GroupBy(row => row.Customer is null ? "anonymous_id" : "customer_id");
        foreach (var rows in byColumn.OrderBy(rows => rows.Key, StringComparer.Ordinal))
        {
            NpgsqlParameter<T[]> Column<T>(Func<Row, T> read) => new() { TypedValue = [.. rows.Select(read)] };
            batch.Add(
                buildSql(rows.Key),
                Column(row => row.Id),
                Column(row => row.At.ToUniversalTime()),
                Column(row => row.Customer),
                Column(row => row.Customer is null ? row.Browser : null),
                Column(row => row.Name),
                Column(row => row.Product),
                Column(row => row.Interaction?.Quantity),
                Column(row => row.Interaction?.Price?.BaseAmount),
                Column(row => row.Properties),
                Column(row => row.Interaction?.ProductIds is { } ids ? JsonSerializer.Serialize(ids) : null));
        }
    }

    private static IEnumerable<Row> ToRows(object message) => message switch
    {
        InteractionsRecorded visit => visit.Interactions.Where(one => !one.Source.IsBot).Select(one => new Row(
            one.EventId, one.OccurredAt, one.CustomerId, one.AnonymousId, StandardEvents.GetName(one.Kind),
            one.ProductId, EventProperties.From(one), one)),
        CustomEventsRecorded custom => custom.Events.Where(one => !one.Source.IsBot).Select(one => new Row(
            one.EventId, one.OccurredAt, one.CustomerId, one.AnonymousId,
            StandardEvents.Find(one.Name)?.Name ?? one.Name, one.ProductId, EventProperties.From(one), null)),
        _ => [],
    };

    private sealed record Row(
        Guid Id,
        DateTimeOffset At,
        string? Customer,
        string? Browser,
        string Name,
        string? Product,
        string? Properties,
        Interaction? Interaction);
}
