using Ecom.Messaging;
using Ecom.Messaging.Pages;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Visitors;

/// <summary>
/// Merges the history of browsers into their owners. The table <c>identities</c> holds each browser's newest sign-in,
/// and its row is locked during a merge. A batch merges each browser once, however many sign-ins it has.
/// </summary>
internal sealed class BrowserLinkStore
{
    // Merged rows can change their owner only if several customers have signed in on their browser.
    private const string SharedBrowsers = """
        array(
            select id from unnest(@Browsers) as id
            where (select count(distinct customer_id) from sign_ins where anonymous_id = substr(id, 3)) <> 1)
        """;

    // A row whose first and last events have different owners stays with the browser. Rows are locked and written in
    // key order to avoid deadlocks. A statement can write a row only once, so this one runs until nothing moves.
    internal const string MoveHistory = $"""
        with owned as materialized (
            select visitor, product_id, origin,
                browser_owner(substr(origin, 3), first_event(p)) as first_owner,
                browser_owner(substr(origin, 3), last_event(p)) as last_owner
            from visitor_products p, coalesce(browser, visitor) as origin
            where visitor = any(@Browsers) or browser = any({SharedBrowsers})
            order by visitor, product_id
            for update of p
        ), moves as materialized (
            select distinct on (target, product_id) visitor, product_id, origin, target
            from owned, coalesce(case when first_owner = last_owner then 'c:' || last_owner end, origin) as target
            where target <> visitor
        ), moved as (
            delete from visitor_products p using moves
            where p.visitor = any(array(select visitor from moves))
                and p.visitor = moves.visitor and p.product_id = moves.product_id
            returning target, p.product_id, bought, wished, last_at, in_cart, cart_at, hidden, hidden_at,
                rating, rated_at, wished_at, nullif(origin, target), first_event(p), viewed_at
        ), merged as ({Merge})
        select origin, visitor from moves union select origin, target from moves
        """;

    internal const string Merge = """
        insert into visitor_products (
            visitor, product_id, bought, wished, last_at, in_cart, cart_at, hidden, hidden_at, rating, rated_at,
            wished_at, browser, first_at, viewed_at)
        select * from moved order by target, product_id
        on conflict (visitor, product_id) do update
        set browser = case when visitor_products.browser = excluded.browser then excluded.browser end,
            first_at = least(first_event(visitor_products), excluded.first_at),
            bought = visitor_products.bought or excluded.bought,
            wished = case when coalesce(excluded.wished_at, visitor_products.wished_at) is null
                    then visitor_products.wished or excluded.wished
                when excluded.wished_at > coalesce(visitor_products.wished_at, '-infinity') then excluded.wished
                else visitor_products.wished end,
            wished_at = greatest(visitor_products.wished_at, excluded.wished_at),
            last_at = greatest(visitor_products.last_at, excluded.last_at),
            viewed_at = greatest(visitor_products.viewed_at, excluded.viewed_at),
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

    private const int MaxMessages = Page.MaxItems;

    private readonly NpgsqlDataSource _database;
    private readonly ErasedIds _erased;
    private readonly MessageBatcher<BrowserLink> _groups;

    public BrowserLinkStore(NpgsqlDataSource database, ErasedIds erased)
    {
        _database = database;
        _erased = erased;
        _groups = new MessageBatcher<BrowserLink>(MaxMessages, WriteBatchAsync);
    }

    /// <summary>Records a sign-in and merges the browser's history into its owners.</summary>
    /// <returns>The visitors whose history changed.</returns>
    public async Task<IReadOnlyCollection<string>> AddAsync(
        InboxEntry entry, string customerId, string anonymousId, DateTimeOffset at, CancellationToken cancellation)
    {
        var link = new BrowserLink(entry, customerId, anonymousId, at);
        await _groups.WriteAsync(link, cancellation);
        return link.Changed;
    }

    /// <summary>Merges browser events that happened before a sign-in but arrived after it.</summary>
    /// <param name="seen">The visitors with the times of their events. Customers are skipped.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <returns>The visitors whose history changed, and the browsers' newest customers.</returns>
    public async Task<IReadOnlyList<string>> MergeAsync(
        IEnumerable<(string Visitor, DateTimeOffset At)> seen, CancellationToken cancellation)
    {
        const string Sql = """
            select anonymous_id, customer_id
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
        var links = await connection.QueryAsync<(string Browser, string Customer)>(
            Sql,
            new
            {
                Visitor.SplitIds([.. first.Select(one => one.Visitor)]).Browsers,
                Times = first.Select(one => one.At.ToUniversalTime()).ToArray(),
            },
            cancellation);
        if (links.Count == 0)
        {
            return [];
        }

        // An earlier erasure has left nothing to merge, and a later one finds the merged rows.
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);
        string[] browsers = [.. links.Select(link => link.Browser)];
        await connection.ExecuteAsync(
            "select from identities where anonymous_id = any(@browsers) order by anonymous_id for update",
            new { browsers },
            cancellation);
        var changed = await MergeAsync(connection, [.. browsers.Select(Visitor.Anonymous)], cancellation);
        await transaction.CommitAsync(cancellation);
        return [.. links.Select(link => Visitor.Customer(link.Customer)).Union(changed.Select(one => one.Visitor))];
    }

    private async Task WriteBatchAsync(IReadOnlyList<BrowserLink> group, CancellationToken cancellation)
    {
        await using var connection = await _database.OpenTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);
        var added = await InboxEntry.RecordAsync(connection, group.Select(link => link.Entry), cancellation);
        var merged = await MergedCustomers.FindAsync(connection, group.Select(link => link.CustomerId), cancellation);
        foreach (var link in group)
        {
            link.CustomerId = merged.GetValueOrDefault(link.CustomerId, link.CustomerId);
        }

        var erasedIds = await _erased.FindAsync(connection, group.Select(link => link.Customer), cancellation);
        var links = group
            .Where(link => added.Contains(link.Entry) && !erasedIds.Covers(link.Customer, link.At))
            .ToArray();
        if (links.Length > 0)
        {
            await LinkAsync(connection, links, cancellation);
            string[] browsers = [.. links.Select(link => link.Browser).Distinct()];
            var changed = await MergeAsync(connection, browsers, cancellation);
            foreach (var link in links)
            {
                link.Changed = [.. changed.Where(one => one.Browser == link.Browser).Select(one => one.Visitor)];
            }
        }

        await connection.CommitAsync(cancellation);
    }

    private static async Task LinkAsync(
        NpgsqlConnection connection, BrowserLink[] links, CancellationToken cancellation)
    {
        const string Sql = """
            insert into identities as old (anonymous_id, customer_id, identified_at)
            select distinct on (browser) browser, customer, date_trunc('milliseconds', at) as identified_at
            from unnest(@AnonymousIds, @CustomerIds, @Times) as link (browser, customer, at)
            order by browser, identified_at desc, customer desc
            on conflict (anonymous_id) do update
            set customer_id = excluded.customer_id, identified_at = greatest(old.identified_at, excluded.identified_at),
                updated_at = now()
            where excluded.customer_id = old.customer_id
                or (excluded.identified_at, excluded.customer_id) > (old.identified_at, old.customer_id)
            """;

        var columns = new
        {
            AnonymousIds = Array.ConvertAll(links, link => link.AnonymousId),
            CustomerIds = Array.ConvertAll(links, link => link.CustomerId),
            Times = Array.ConvertAll(links, link => link.At.UtcDateTime),
        };
        await connection.ExecuteAsync(Sql, columns, cancellation);
        await SignIns.AddAsync(
            connection, links.Select(link => new SignIn(link.AnonymousId, link.CustomerId, link.At)), cancellation);
    }

    private static async Task<HashSet<(string Browser, string Visitor)>> MergeAsync(
        NpgsqlConnection connection, string[] browsers, CancellationToken cancellation)
    {
        const string Searcher = "'c:' || browser_owner(substr(coalesce(browser, visitor), 3), s.at)";
        const string OrdersAndSearches = $"""
            with orders as (
                update bought_orders o set visitor = target, browser = origin
                from bought_orders placed, coalesce(placed.browser, placed.visitor) as origin, textcat(
                    'c:', browser_owner(substr(origin, 3), coalesce(placed.placed_at, placed.recorded_at))) target
                where (placed.visitor = any(@Browsers) or placed.browser = any({SharedBrowsers}))
                    and o.order_id = placed.order_id and placed.visitor <> target
                returning origin, placed.visitor, target
            ), searches as (
                delete from visitor_searches s
                where (visitor = any(@Browsers) or browser = any({SharedBrowsers})) and visitor <> {Searcher}
                returning coalesce(browser, visitor) as origin, visitor, {Searcher} as target, text, is_category, at
            ), moved as (
                insert into visitor_searches (visitor, browser, text, is_category, at)
                select target, origin, text, is_category, at from searches
            )
            select origin, unnest(array[visitor, target]) from orders
            union select origin, unnest(array[visitor, target]) from searches
            """;

        var parameters = new { Browsers = browsers };
        var changed = new HashSet<(string, string)>();
        while (await connection.QueryAsync<(string, string)>(MoveHistory, parameters, cancellation) is [_, ..] moved)
        {
            changed.UnionWith(moved);
        }

        changed.UnionWith(await connection.QueryAsync<(string, string)>(OrdersAndSearches, parameters, cancellation));
        return changed;
    }

    private sealed record BrowserLink(InboxEntry Entry, string CustomerId, string AnonymousId, DateTimeOffset At)
    {
        public string CustomerId { get; set; } = CustomerId;

        public string Customer => Visitor.Customer(CustomerId);

        public string Browser { get; } = Visitor.Anonymous(AnonymousId);

        public IReadOnlyCollection<string> Changed { get; set; } = [];
    }
}
