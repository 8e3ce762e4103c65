using Ecom.Recommendation.Lists;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Privacy;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Recommendation.Storage;

/// <summary>
/// Which browser belongs to which customer: table <c>identities</c>. Messages are written together, each browser and
/// each customer once in a group.
/// </summary>
internal sealed class BrowserLinks
{
    // Rows are taken and written in key order, as by all who write them: nobody waits for another in a circle. Without
    // the list of browsers as a condition of its own the server reads the rows of all visitors.
    internal const string HandOver = """
        with link as (
            select * from unnest(@Browsers, @Customers) as link (browser, customer)
        ), held as materialized (
            select visitor, product_id, customer from visitor_products
            join link on visitor = browser
            where visitor = any(@Browsers)
            order by visitor, product_id
            for update of visitor_products
        ), moved as (
            delete from visitor_products old using held
            where old.visitor = any(@Browsers)
                and old.visitor = held.visitor and old.product_id = held.product_id
            returning customer, old.product_id, bought, wished, last_at, in_cart, cart_at, hidden, hidden_at,
                rating, rated_at, wished_at
        )
        insert into visitor_products (
            visitor, product_id, bought, wished, last_at, in_cart, cart_at, hidden, hidden_at, rating, rated_at,
            wished_at)
        select * from moved order by customer, product_id
        on conflict (visitor, product_id) do update
        set bought = visitor_products.bought or excluded.bought,
            wished = case when coalesce(excluded.wished_at, visitor_products.wished_at) is null
                    then visitor_products.wished or excluded.wished
                when excluded.wished_at > coalesce(visitor_products.wished_at, '-infinity') then excluded.wished
                else visitor_products.wished end,
            wished_at = greatest(visitor_products.wished_at, excluded.wished_at),
            last_at = greatest(visitor_products.last_at, excluded.last_at),
            in_cart = case when excluded.cart_at > coalesce(visitor_products.cart_at, '-infinity')
                then excluded.in_cart else visitor_products.in_cart end,
            cart_at = greatest(visitor_products.cart_at, excluded.cart_at),
            hidden = case when excluded.hidden_at > coalesce(visitor_products.hidden_at, '-infinity')
                then excluded.hidden else visitor_products.hidden end,
            hidden_at = greatest(visitor_products.hidden_at, excluded.hidden_at),
            rating = case when excluded.rated_at > coalesce(visitor_products.rated_at, '-infinity')
                then excluded.rating else visitor_products.rating end,
            rated_at = greatest(visitor_products.rated_at, excluded.rated_at)
        """;

    private const int MostMessages = 256;

    private readonly NpgsqlDataSource _database;
    private readonly ErasedIds _erased;
    private readonly MessageGroups<BrowserLink> _groups;

    public BrowserLinks(NpgsqlDataSource database, ErasedIds erased)
    {
        _database = database;
        _erased = erased;
        _groups = new MessageGroups<BrowserLink>(
            MostMessages, WriteTogetherAsync, link => [KeyOf(link.Browser), KeyOf(link.Customer)]);
    }

    /// <summary>
    /// Notes that a browser belongs to a customer and hands the browser's history over, unless somebody else signed in
    /// later.
    /// </summary>
    public Task AddAsync(
        InboxEntry entry, string customerId, string anonymousId, DateTimeOffset at, CancellationToken cancellation) =>
        _groups.WriteAsync(new BrowserLink(entry, customerId, anonymousId, at), cancellation);

    /// <summary>Hands over what browsers did before a sign-in that overtook it.</summary>
    /// <param name="seen">Browsers with the time of what came; customers among them are passed over.</param>
    /// <param name="cancellation">Ends the work.</param>
    /// <returns>The customers whom the browsers belong to, as visitors.</returns>
    public async Task<IReadOnlyList<string>> HandOverAsync(
        IEnumerable<(string Visitor, DateTimeOffset At)> seen, CancellationToken cancellation)
    {
        // One statement can change a customer's rows only once, so their browsers take turns.
        const string Sql = """
            select anonymous_id, customer_id, row_number() over (partition by customer_id) as turn
            from identities
            where anonymous_id = any(@Browsers)
                and identified_at >= date_trunc('milliseconds', (@Times)[array_position(@Browsers, anonymous_id)])
            """;

        var first = seen.Where(one => !Visitor.IsCustomer(one.Visitor))
            .OrderBy(one => one.At).DistinctBy(one => one.Visitor).ToArray();
        if (first.Length == 0)
        {
            return [];
        }

        await using var connection = await _database.OpenConnectionAsync(cancellation);
        var links = await connection.QueryAsync<(string Browser, string Customer, long Turn)>(
            Sql,
            new
            {
                Visitor.IdsOf([.. first.Select(one => one.Visitor)]).Browsers,
                Times = first.Select(one => one.At.ToUniversalTime()).ToArray(),
            },
            cancellation);
        foreach (var turn in links.GroupBy(link => link.Turn))
        {
            // An erasure before this has left nothing to hand over; one after it finds the rows.
            await using var transaction = await connection.BeginTransactionAsync(cancellation);
            await ErasureLock.ShareAsync(connection, cancellation);
            await HandOverAsync(
                connection,
                [.. turn.Select(link => (Visitor.Anonymous(link.Browser), Visitor.Customer(link.Customer)))],
                cancellation);
            await transaction.CommitAsync(cancellation);
        }

        return [.. links.Select(link => Visitor.Customer(link.Customer)).Distinct()];
    }

    private async Task WriteTogetherAsync(IReadOnlyList<BrowserLink> group, CancellationToken cancellation)
    {
        await using var connection = await _database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);
        var added = await InboxEntry.RecordAsync(connection, group.Select(link => link.Entry), cancellation);
        var gone = await _erased.FindAsync(connection, group.Select(link => link.Customer), cancellation);
        var links = group
            .Where(link => added.Contains(link.Entry) && !gone.Contains(link.Customer))
            .OrderBy(link => link.Browser, StringComparer.Ordinal)
            .ToArray();
        if (links.Length > 0 && await LinkAsync(connection, links, cancellation) is { Length: > 0 } holding)
        {
            await HandOverAsync(connection, [.. holding.Select(link => (link.Browser, link.Customer))], cancellation);
        }

        await transaction.CommitAsync(cancellation);
    }

    // Returns the links that hold. As in feature store: the newest by the millisecond, then the greater customer id.
    private static async Task<BrowserLink[]> LinkAsync(
        NpgsqlConnection connection, BrowserLink[] links, CancellationToken cancellation)
    {
        const string Sql = """
            insert into identities as old (anonymous_id, customer_id, identified_at)
            select browser, customer, date_trunc('milliseconds', at)
            from unnest(@AnonymousIds, @CustomerIds, @Times) as link (browser, customer, at)
            on conflict (anonymous_id) do update
            set customer_id = excluded.customer_id, identified_at = greatest(old.identified_at, excluded.identified_at),
                updated_at = now()
            where excluded.customer_id = old.customer_id
                or (excluded.identified_at, excluded.customer_id) > (old.identified_at, old.customer_id)
            returning anonymous_id
            """;

        var columns = new
        {
            AnonymousIds = Array.ConvertAll(links, link => link.AnonymousId),
            CustomerIds = Array.ConvertAll(links, link => link.CustomerId),
            Times = Array.ConvertAll(links, link => link.At.UtcDateTime),
        };
        var written = await connection.QueryAsync<string>(Sql, columns, cancellation);
        return [.. links.IntersectBy(written, link => link.AnonymousId)];
    }

    private static Task HandOverAsync(
        NpgsqlConnection connection, (string Browser, string Customer)[] links, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            $"""
            {HandOver};
            update bought_orders set visitor = customer
            from unnest(@Browsers, @Customers) as link (browser, customer)
            where visitor = any(@Browsers) and visitor = browser
            """,
            new
            {
                Browsers = links.Select(link => link.Browser).ToArray(),
                Customers = links.Select(link => link.Customer).ToArray(),
            },
            cancellation);

    private static long KeyOf(string visitor) => visitor.GetHashCode(StringComparison.Ordinal);

    private sealed record BrowserLink(InboxEntry Entry, string CustomerId, string AnonymousId, DateTimeOffset At)
    {
        public string Customer { get; } = Visitor.Customer(CustomerId);

        public string Browser { get; } = Visitor.Anonymous(AnonymousId);
    }
}
