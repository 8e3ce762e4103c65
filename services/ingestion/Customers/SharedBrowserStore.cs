using System.Text;
using Ecom.Contracts;
using Ecom.Contracts.Customers;
using Ecom.Ingestion.RawLog;
using Ecom.Messaging;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Customers;

/// <summary>Tracks browsers with several customers: table <c>shared_browsers</c>.</summary>
/// <remarks>
/// Every event with both ids is a sign-in. While a browser has one customer, the sign-in times do not matter, so only
/// the first is published. Once the browser is shared, the others are published from the log.
/// </remarks>
internal sealed class SharedBrowserStore(NpgsqlDataSource database, Outbox outbox, TimeProvider clock)
{
    /// <summary>Returns which of the browsers are shared, and marks those that have just become shared.</summary>
    public static async Task<IReadOnlySet<string>> DetectAsync(
        NpgsqlConnection connection, string[] browsers, CancellationToken cancellation)
    {
        const string Sql = """
            insert into shared_browsers (anonymous_id)
            select id from unnest(@browsers) as id
            where exists (select from identities where anonymous_id = id offset 1)
                and not exists (select from shared_browsers where anonymous_id = id offset 0)
            order by id
            on conflict do nothing;
            select anonymous_id from shared_browsers where anonymous_id = any(@browsers)
            """;

        return (await connection.QueryAsync<string>(Sql, new { browsers }, cancellation)).ToHashSet();
    }

    /// <summary>Publishes the earlier sign-ins of all pending browsers.</summary>
    public async Task PublishPendingAsync(CancellationToken cancellation)
    {
        const string Sql = "select anonymous_id from shared_browsers where pending";

        await using var connection = await database.OpenConnectionAsync(cancellation);
        foreach (var browser in await connection.QueryAsync<string>(Sql, null, cancellation))
        {
            await using var transaction = await connection.BeginTransactionAsync(cancellation);
            await ErasureLock.ShareAsync(connection, cancellation);
            await PublishAsync(connection, browser, cancellation);
            await transaction.CommitAsync(cancellation);
        }
    }

    /// <summary>Publishes the earlier sign-ins of a browser if it is pending, in the open transaction.</summary>
    public async Task PublishAsync(NpgsqlConnection connection, string browser, CancellationToken cancellation)
    {
        const string Claim = "update shared_browsers set pending = false where anonymous_id = @browser and pending";

        // The first condition is for the index.
        const string ByBrowser = """
            hashtext(coalesce(customer_id, anonymous_id))
                = any(array(select hashtext(i.customer_id) from identities i where i.anonymous_id = @browser))
            and anonymous_id = @browser and customer_id is not null
            """;

        // A refund has the ids of its order. A link whose events have left the log counts from when it was received.
        const string Missing = $"""
            with logged as materialized (
                select position, customer_id, occurred_at, backfill from events
                where {ByBrowser} and kind <> 'OrderRefunded'
            )
            select * from logged
            where not exists (
                select from sign_ins s
                where s.anonymous_id = @browser and s.at = date_trunc('milliseconds', occurred_at)
                    and s.customer_id = logged.customer_id)
            union all
            select 0, customer_id, linked_at, false from identities
            where anonymous_id = @browser and customer_id not in (select customer_id from logged)
                and customer_id not in (select customer_id from sign_ins where anonymous_id = @browser)
            """;
        const string Log = $"""
            update events set link_message_id = link.id, link_body = link.body
            from unnest(@Positions, @Ids, @Bodies) as link (position, id, body)
            where {ByBrowser} and events.position = link.position and link_body is null
            returning 1
            """;

        if (await connection.ExecuteAsync(Claim, new { browser }, cancellation) == 0)
        {
            return;
        }

        var now = clock.GetUtcNow();
        var rows = await connection.QueryLogAsync<(long Position, string CustomerId, DateTime At, bool Backfill)>(
            Missing, new { browser }, cancellation);
        var links = rows.ConvertAll(row => new CustomerIdentified
        {
            EventId = Guid.CreateVersion7(now),
            CustomerId = row.CustomerId,
            AnonymousId = browser,
            Source = new Source(),
            IdentifiedAt = row.At,
            ReceivedAt = now,
            Backfill = row.Backfill,
            PartitionKey = row.CustomerId,
        });
        var columns = new
        {
            browser,
            Positions = rows.Select(row => row.Position).ToArray(),
            Ids = links.Select(link => link.EventId).ToArray(),
            Bodies = links.Select(link => Encoding.UTF8.GetString(Outbox.Serialize(link))).ToArray(),
        };
        await connection.QueryLogAsync<int>(Log, columns, cancellation);
        await SignIns.AddAsync(
            connection, rows.Select(row => new SignIn(browser, row.CustomerId, row.At)), cancellation);
        await outbox.AddAsync(
            connection, [.. links.Select(link => new OutboxMessage(link.EventId, link))], cancellation);
    }
}
