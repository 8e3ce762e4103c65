using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Ledger;
using Ecom.Messaging;
using Ecom.Messaging.Pages;
using Ecom.Profiling.Events;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Behaviour;

/// <summary>
/// Records the activity of customers and anonymous browsers in the tables <c>customers</c>, <c>consents</c>,
/// <c>browsers</c>, <c>customer_browsers</c>, <c>events</c>, <c>orders</c>, <c>cancelled_orders</c> and
/// <c>refunds</c>. Messages from all queues are written in batches, and each affected customer is marked as changed.
/// </summary>
internal sealed class CustomerHistoryWriter
{
    private const int MaxBatchSize = Page.MaxItems;

    // Profiles are refreshed twice a second, so visits can wait this long to be merged into one change per customer.
    private static readonly TimeSpan _batchDelay = TimeSpan.FromMilliseconds(250);

    private readonly NpgsqlDataSource _database;
    private readonly ErasedIds _erased;
    private readonly EventBacklog _backlog;
    private readonly MessageBatcher<ReceivedMessage> _groups;

    public CustomerHistoryWriter(NpgsqlDataSource database, ErasedIds erased, EventBacklog backlog)
    {
        _database = database;
        _erased = erased;
        _backlog = backlog;
        _groups = new MessageBatcher<ReceivedMessage>(
            MaxBatchSize, RecordTogetherAsync, linger: _batchDelay)
        {
            CanWait = received => received.Message is InteractionsRecorded,
        };
    }

    /// <summary>Records a message exactly once, batched with other messages.</summary>
    /// <param name="entry">The message's inbox entry.</param>
    /// <param name="message">An order, a cancellation, a refund, an identification, or interactions.</param>
    /// <param name="cancellation">Stops waiting.</param>
    public Task RecordAsync(InboxEntry entry, object message, CancellationToken cancellation) =>
        _backlog.TrackAsync(_groups.WriteAsync(new ReceivedMessage(entry, message), cancellation));

    /// <summary>Applies merges and erasures to messages, and holds back further ones until the commit.</summary>
    public async Task<(object[] Messages, CustomerChange[] Changes, ErasedSet Erased)> ResolveAsync(
        NpgsqlConnection connection, object[] messages, CancellationToken cancellation)
    {
        var changes = CustomerChange.From(messages);
        var erased = await FindErasedAsync(connection, changes, cancellation);
        var customers = changes.Select(change => GetCustomerId(change.Owner));
        if (await MergedCustomers.FindAsync(connection, customers, cancellation) is { Count: > 0 } merged)
        {
            messages = Array.ConvertAll(messages, message => MessageCustomers.Resolve(message, merged));
            changes = CustomerChange.From(messages);
            erased = await FindErasedAsync(connection, changes, cancellation);
        }

        if (!erased.IsEmpty)
        {
            messages = ErasedMessages.Remove(messages, erased);
            changes = CustomerChange.From(messages);
        }

        return (messages, changes, erased);
    }

    private async Task RecordTogetherAsync(IReadOnlyList<ReceivedMessage> group, CancellationToken cancellation)
    {
        await using var connection = await _database.OpenTransactionAsync(cancellation);
        var added = await InboxEntry.RecordAsync(connection, group.Select(received => received.Entry), cancellation);
        var messages = group
            .Where(received => added.Contains(received.Entry))
            .DistinctBy(received => received.Entry)
            .Select(received => received.Message)
            .ToArray();
        if (messages.Length == 0)
        {
            return;
        }

        messages = await OrderChangeStore.ApplyAsync(connection, messages, cancellation);
        (messages, var changes, var erased) = await ResolveAsync(connection, messages, cancellation);
        await using var batch = new NpgsqlBatch(connection);
        AddOrders(batch, [.. messages.OfType<OrderPlaced>()], erased);
        AddCancellations(batch, [.. messages.OfType<OrderCancelled>()]);
        AddRefunds(batch, [.. messages.OfType<OrderRefunded>()], erased);
        CustomerChange[] retained = [.. changes.Where(change => !erased.Contains(change.Owner.Id))];
        var browsers = retained.Where(change => change.Owner.IsBrowser).ToArray();
        AddBrowsers(batch, browsers);
        EventStore.Add(batch, messages, erased);
        AddLinks(batch, [.. messages.OfType<CustomerIdentified>()], erased);
        AddCustomers(batch, [.. retained.Where(change => !change.Owner.IsBrowser)]);
        CustomerTraitStore.Add(
            batch, messages.OfType<CustomerIdentified>().Where(identified => !erased.Contains(identified.CustomerId)));
        MarkLinkedCustomers(batch, browsers);
        if (batch.BatchCommands.Count > 0)
        {
            await batch.ExecuteNonQueryAsync(cancellation);
        }

        await connection.CommitAsync(cancellation);
    }

    // Read under the lock that erasures wait for. A customer who is not erased by now is deleted after this commit.
    private async Task<ErasedSet> FindErasedAsync(
        NpgsqlConnection connection, IReadOnlyCollection<CustomerChange> changes, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection);
        ErasureLock.Share(batch);
        var query = _erased.AddLookup(batch, changes.Select(change => change.Owner.Id));
        await using var reader = await batch.ExecuteReaderAsync(cancellation);
        await reader.NextResultAsync(cancellation);
        return await query.ReadAsync(reader, cancellation);
    }

    // An erased customer's order is stored as an anonymous basket.
    private static void AddOrders(NpgsqlBatch batch, OrderPlaced[] orders, ErasedSet erased)
    {
        const string Sql = $"""
            insert into orders (
                order_id, customer_id, anonymous_id, placed_at, spent, products, quantities, amounts, costs, properties,
                discounted, net_sales, net_amounts)
            select order_id, customer_id, anonymous_id, placed_at, spent, products, quantities, amounts, costs,
                properties::jsonb, discounted, net_sales, net_amounts
            from unnest($1, $2, $3, $4, $5, $6, $7, $8, $9) as placed (
                order_id, customer_id, anonymous_id, placed_at, spent, lines, properties, discounted, net_sales)
            cross join {LineDetails.Columns}
            order by order_id
            on conflict (order_id) do nothing
            """;

        if (orders.Length > 0)
        {
            var owners = Array.ConvertAll(
                orders, order => FindOwner(order.CustomerId, order.AnonymousId, order.PlacedAt, erased));
            batch.Add(
                Sql,
                Column(orders.Select(order => order.OrderId)),
                Column(owners.Select(GetCustomerId)),
                Column(owners.Select(GetBrowserId)),
                Column(orders.Select(order => order.PlacedAt)),
                Column(orders.Select(order => order.Total.BaseAmount)),
                Column(orders.Select(order => LineDetails.ToJson(order))),
                Column(orders.Select((order, at) => owners[at] is null ? null : EventProperties.From(order))),
                Column(orders.Select(IsDiscounted)),
                Column(orders.Select(order => order.GetEntries().SumNetSales())));
        }
    }

    // A cancellation may arrive before its order, and may not include the customer.
    private static void AddCancellations(NpgsqlBatch batch, OrderCancelled[] cancellations)
    {
        const string Cancel = """
            insert into cancelled_orders (order_id, cancelled_at)
            select order_id, min(at) from unnest($1, $2) as cancelled (order_id, at) group by order_id order by order_id
            on conflict do nothing
            """;
        const string Mark = """
            insert into changed_customers (customer_id, live, visit, imported_at)
            select customer_id, not imported, false, case when imported then now() end
            from (
                select o.customer_id, imported
                from unnest($1, $2) as cancelled (order_id, imported) join orders o using (order_id)
                union all
                select b.customer_id, imported
                from unnest($1, $2) as cancelled (order_id, imported) join orders o using (order_id)
                join customer_browsers b using (anonymous_id)
            ) concerned
            where customer_id is not null
            """;

        if (cancellations.Length > 0)
        {
            batch.Add(
                Cancel,
                Column(cancellations.Select(cancelled => cancelled.OrderId)),
                Column(cancellations.Select(cancelled => cancelled.CancelledAt.ToUniversalTime())));
            batch.Add(
                Mark,
                Column(cancellations.Select(cancelled => cancelled.OrderId)),
                Column(cancellations.Select(cancelled => cancelled.Backfill)));
        }
    }

    private static void AddRefunds(NpgsqlBatch batch, OrderRefunded[] refunds, ErasedSet erased)
    {
        // A stored refund that does not name its order would count again beside the complete one.
        const string Sql = $"""
            with replaced as (delete from refunds where refund_id = any($1) and order_id is null)
            insert into refunds (
                refund_id, customer_id, anonymous_id, order_id, amount, products, quantities, amounts, refunded_at,
                net_sales)
            select refund_id, customer_id, anonymous_id, order_id, amount, products, quantities, amounts, refunded_at,
                net_sales
            from unnest($1, $2, $3, $4, $5, $6, $7, $8)
                as refunded (refund_id, customer_id, anonymous_id, order_id, amount, lines, refunded_at, net_sales)
            cross join {LineDetails.Columns}
            where customer_id is not null or anonymous_id is not null
            order by refund_id
            on conflict (refund_id, order_id) do nothing
            """;

        if (refunds.Length > 0)
        {
            var owners = Array.ConvertAll(
                refunds, refund => FindOwner(refund.CustomerId, refund.AnonymousId, refund.RefundedAt, erased));
            batch.Add(
                Sql,
                Column(refunds.Select(refund => refund.RefundId)),
                Column(owners.Select(GetCustomerId)),
                Column(owners.Select(GetBrowserId)),
                Column(refunds.Select(refund => refund.OrderId)),
                Column(refunds.Select(refund => refund.Total.BaseAmount)),
                Column(refunds.Select(refund => LineDetails.ToJson(refund.Lines))),
                Column(refunds.Select(refund => refund.RefundedAt)),
                Column(refunds.Select(refund => -refund.Ledger?.SumNetSales())));
        }
    }

    // Rows are locked in key order to prevent deadlocks between replicas. A writer that records or links a browser
    // holds its row from here on, so the later of two concurrent writers sees the other's changes and marks the
    // affected customers.
    private static void AddBrowsers(NpgsqlBatch batch, CustomerChange[] changes)
    {
        const string Sql = """
            insert into browsers (anonymous_id)
            select * from unnest($1) order by 1
            on conflict (anonymous_id) do update set anonymous_id = excluded.anonymous_id where false
            """;

        if (changes.Length > 0)
        {
            batch.Add(Sql, Column(changes.Select(change => change.Owner.Id)));
        }
    }

    private static void AddLinks(NpgsqlBatch batch, CustomerIdentified[] identified, ErasedSet erased)
    {
        const string Sql = """
            insert into customer_browsers (customer_id, anonymous_id)
            select distinct customer_id, anonymous_id from unnest($1, $2) as link (customer_id, anonymous_id)
            order by customer_id, anonymous_id
            on conflict do nothing
            """;
        const string Share = """
            update customer_browsers b set shared = true
            where anonymous_id = any($1) and not shared
                and exists (select from customer_browsers where anonymous_id = b.anonymous_id offset 1)
            """;

        var links = identified
            .Where(link => link.AnonymousId is not null)
            .Where(link => !erased.Contains(link.CustomerId) && !erased.Contains(link.AnonymousId!))
            .ToArray();
        if (links.Length > 0)
        {
            batch.Add(
                Sql, Column(links.Select(link => link.CustomerId)), Column(links.Select(link => link.AnonymousId)));
            batch.Add(Share, Column(links.Select(link => link.AnonymousId)));
            SignIns.Add(batch, links.Select(link => new SignIn(link.AnonymousId!, link.CustomerId, link.IdentifiedAt)));
        }
    }

    private static void MarkLinkedCustomers(NpgsqlBatch batch, CustomerChange[] browsers)
    {
        const string Sql = """
            insert into changed_customers (customer_id, live, visit, imported_at)
            select customer_id, live, visit, case when imported then now() end
            from unnest($1, $2, $3, $4) as change (anonymous_id, live, visit, imported)
            join customer_browsers using (anonymous_id)
            """;

        AddMarks(batch, Sql, browsers);
    }

    private static void AddCustomers(NpgsqlBatch batch, CustomerChange[] changes)
    {
        const string Upsert = """
            insert into customers (customer_id, last_seen_at, views, carts, first_identified_at)
            select customer_id, last_seen_at, views, carts, identified_at
            from unnest($1, $2, $3, $4, $5) as change (customer_id, last_seen_at, views, carts, identified_at)
            order by customer_id
            on conflict (customer_id) do update
            set last_seen_at = greatest(customers.last_seen_at, excluded.last_seen_at),
                first_identified_at = least(customers.first_identified_at, excluded.first_identified_at),
                views = customers.views + excluded.views, carts = customers.carts + excluded.carts
            """;
        const string Mark = """
            insert into changed_customers (customer_id, live, visit, imported_at)
            select customer_id, live, visit, case when imported then now() end
            from unnest($1, $2, $3, $4) as change (customer_id, live, visit, imported)
            """;

        if (changes.Length > 0)
        {
            batch.Add(
                Upsert,
                Column(changes.Select(change => change.Owner.Id)),
                Column(changes.Select(change => change.LastSeenAt)),
                Column(changes.Select(change => change.Views)),
                Column(changes.Select(change => change.Carts)),
                Column(changes.Select(change => change.IdentifiedAt?.ToUniversalTime())));
            AddMarks(batch, Mark, changes);
        }
    }

    private static void AddMarks(NpgsqlBatch batch, string sql, CustomerChange[] changes)
    {
        if (changes.Length > 0)
        {
            batch.Add(
                sql,
                Column(changes.Select(change => change.Owner.Id)),
                Column(changes.Select(change => change.IsLive)),
                Column(changes.Select(change => change.IsVisit)),
                Column(changes.Select(change => change.IsImported)));
        }
    }

    internal static bool IsDiscounted(OrderPlaced order) => order.Coupons.Count > 0 || order.Discount?.BaseAmount > 0
        || order.Lines.Any(line => line.Coupon is not null || line.Discount?.Amount > 0
            || line.ListPrice?.BaseAmount > line.UnitPrice.BaseAmount);

    // Returns null if the event has no owner or its owner was erased.
    private static Owner? FindOwner(string? customer, string? anonymous, DateTimeOffset at, ErasedSet erased) =>
        Owner.From(customer, anonymous) is { } owner && !erased.Covers(owner.Id, at) ? owner : null;

    private static string? GetCustomerId(Owner? owner) => owner is { IsBrowser: false } customer ? customer.Id : null;

    private static string? GetBrowserId(Owner? owner) => owner is { IsBrowser: true } browser ? browser.Id : null;

    private static NpgsqlParameter<TValue[]> Column<TValue>(IEnumerable<TValue> values) =>
        new() { TypedValue = [.. values] };

    private sealed record ReceivedMessage(InboxEntry Entry, object Message);
}
