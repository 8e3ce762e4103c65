using Ecom.Messaging;
using Ecom.Messaging.Pages;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Orders;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Visitors;

/// <summary>Stores visitors' interactions with products, and each product's daily interaction counts.</summary>
internal sealed class VisitorStore
{
    /// <summary>Matches the rows of <c>visitor_products</c> whose product is hidden or rated poorly.</summary>
    public const string IsDisliked = "(hidden or coalesce(rating < 3, false))";

    private const int MaxMessages = Page.MaxItems;
    private static readonly TimeSpan _batchDelay = TimeSpan.FromMilliseconds(100);

    private readonly NpgsqlDataSource _database;
    private readonly ErasedIds _erased;
    private readonly MessageBatcher<VisitorUpdate> _groups;

    public VisitorStore(NpgsqlDataSource database, ErasedIds erased)
    {
        _database = database;
        _erased = erased;
        _groups = new MessageBatcher<VisitorUpdate>(
            MaxMessages, RecordBatchAsync, linger: _batchDelay)
        {
            CanWait = update => update.IsOnlyViews,
        };
    }

    /// <summary>Records a message's updates exactly once, batched with other messages.</summary>
    public Task RecordAsync(VisitorUpdate update, CancellationToken cancellation) =>
        _groups.WriteAsync(update, cancellation);

    /// <summary>Hides or unhides a product for a visitor. The newest request wins.</summary>
    public async Task HideAsync(
        string visitor, string productId, bool hidden, DateTimeOffset at, CancellationToken cancellation)
    {
        // Hiding a product does not count as an interaction.
        const string Sql = """
            insert into visitor_products (visitor, product_id, bought, last_at, hidden, hidden_at)
            values (@visitor, @productId, false, '-infinity', @hidden, @at)
            on conflict (visitor, product_id) do update
            set hidden = excluded.hidden, hidden_at = excluded.hidden_at, browser = null
            where excluded.hidden_at >= coalesce(visitor_products.hidden_at, '-infinity')
            """;

        await using var connection = await _database.OpenTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);
        visitor = (await MergeStore.FindAsync(connection, [visitor], cancellation)).GetValueOrDefault(visitor, visitor);
        if ((await _erased.FindAsync(connection, [visitor], cancellation)).Count == 0)
        {
            await connection.ExecuteAsync(Sql, new { visitor, productId, hidden, at }, cancellation);
            await connection.CommitAsync(cancellation);
        }
    }

    /// <summary>
    /// Returns a page of histories, ordered by visitor, for all customers and recently seen browsers.
    /// </summary>
    /// <param name="after">The cursor. Only visitors after it are returned.</param>
    /// <param name="seenSince">Browsers and cart entries without activity since this time are skipped.</param>
    /// <param name="count">The maximum number of histories.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public Task<VisitorHistories> ReadAfterAsync(
        string after, DateTimeOffset seenSince, int count, CancellationToken cancellation)
    {
        const string Page = """
            array(
                select visitor from visitor_products
                where visitor > @after and (visitor like 'c:%' or greatest(last_at, hidden_at) > @seenSince)
                group by visitor
                order by visitor
                limit @count)
            """;

        return HistoryQuery.ReadAsync(
            _database, HistoryQuery.Create(Page), new { after, seenSince, count }, cancellation);
    }

    /// <summary>
    /// Reads the histories of visitors whose values are about to be written, and logs them in
    /// <see cref="RecentWriteStore"/>. A visitor without history is omitted unless their segment is known.
    /// </summary>
    public Task<VisitorHistories> ReadAsync(
        IReadOnlyCollection<string> visitors, DateTimeOffset seenSince, CancellationToken cancellation)
    {
        // An event with a former id changes the history of the current one.
        const string Current =
            "@Visitors || array(select 'c:' || customer_id from merged_customers where merged_id = any(@Customers))";

        var parameters = new { Visitors = visitors.ToArray(), Visitor.SplitIds(visitors).Customers, seenSince };
        return HistoryQuery.ReadAsync(
            _database, $"{HistoryQuery.Create(Current)}; {RecentWriteStore.Record}", parameters, cancellation);
    }

    /// <summary>Deletes a customer and their browsers, and records their erasure.</summary>
    /// <returns>The visitors that were deleted.</returns>
    public async Task<IReadOnlyCollection<string>> EraseAsync(
        string customerId, IReadOnlyCollection<string> anonymousIds, CancellationToken cancellation)
    {
        const string Browsers = "delete from identities where customer_id = @customerId returning anonymous_id";
        const string Delete = $"""
            {RecentWriteStore.Erase};
            {MergedCustomers.Erase};
            delete from visitor_products where visitor = any(@Visitors);
            delete from visitor_searches where visitor = any(@Visitors);
            delete from visitor_segments where visitor = any(@Visitors);
            delete from profiling_consents where customer_id = @customerId;
            delete from sign_ins where customer_id = @customerId;
            update bought_orders set visitor = null, browser = null where visitor = any(@Visitors);
            """;

        await using var connection = await _database.OpenTransactionAsync(cancellation);
        await ErasureLock.TakeAsync(connection, cancellation);
        var linked = await connection.QueryAsync<string>(Browsers, new { customerId }, cancellation);
        string[] visitors =
        [
            Visitor.Customer(customerId), .. anonymousIds.Concat(linked).Distinct().Select(Visitor.Anonymous),
        ];
        await connection.ExecuteAsync(Delete, new { Visitors = visitors, customerId }, cancellation);
        await _erased.RecordAsync(connection, visitors, cancellation);
        await connection.CommitAsync(cancellation);
        return visitors;
    }

    private async Task RecordBatchAsync(IReadOnlyList<VisitorUpdate> group, CancellationToken cancellation)
    {
        await using var connection = await _database.OpenTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);
        var added = await InboxEntry.RecordAsync(connection, group.Select(message => message.Message), cancellation);
        var messages = group
            .Where(message => added.Contains(message.Message))
            .DistinctBy(message => message.Message)
            .ToArray();
        if (messages.Length == 0)
        {
            return;
        }

        var changed = await ChangedOrders.FindAsync(
            connection, messages.Select(message => message.Basket?.OrderId), cancellation);
        await WriteAsync(
            connection, [.. messages.Where(message => !changed.Contains(message.Basket?.OrderId))], cancellation);
        await connection.CommitAsync(cancellation);
    }

    /// <summary>Writes updates in the open transaction, which must hold the erasure lock.</summary>
    public async Task WriteAsync(NpgsqlConnection connection, VisitorUpdate[] messages, CancellationToken cancellation)
    {
        var merged = await MergeStore.FindAsync(connection, messages.SelectMany(one => one.Visitors), cancellation);
        messages = Array.ConvertAll(messages, message => message.Resolve(merged));
        var interactions = messages.SelectMany(message => message.Interactions).ToArray();
        var erasedIds = await _erased.FindAsync(connection, messages.SelectMany(one => one.Visitors), cancellation);
        var retained = interactions.Where(entry => !erasedIds.Covers(entry.Visitor, entry.At)).ToArray();
        var carts = messages.SelectMany(message => message.Carts)
            .Where(cart => !erasedIds.Covers(cart.Visitor, cart.At));
        var missing = await ReadMissingAsync(connection, retained, carts, cancellation);

        var days = await ProductDayWriter.MarkRepeatsAsync(
            connection, [.. messages.SelectMany(message => message.Days)], cancellation);
        await UpsertInteractionsAsync(connection, retained.Concat(missing), cancellation);
        await SearchWriter.AddAsync(
            connection,
            [.. messages.SelectMany(one => one.Searches).Where(search => !erasedIds.Covers(search.Visitor, search.At))],
            cancellation);
        await ProductDayWriter.AddAsync(connection, days, cancellation);
        Basket[] baskets = [.. messages.Select(message => message.Basket).OfType<Basket>()];
        await BasketStore.AddAsync(connection, baskets, cancellation);
        await OrderStore.AddAsync(
            connection,
            [
                .. baskets.Select(basket => erasedIds.Covers(basket.Visitor, basket.PlacedAt)
                    ? basket with { Visitor = null }
                    : basket),
            ],
            cancellation);
        await SoldUnitsRow.AddAsync(connection, [.. messages.SelectMany(message => message.Sold)], cancellation);
        await FirstDayWriter.AddAsync(connection, [.. messages.SelectMany(message => message.Days)], cancellation);
    }

    // A product that is missing from a viewed cart was removed, even if no event reported it.
    private static async Task<IEnumerable<ProductInteraction>> ReadMissingAsync(
        NpgsqlConnection connection,
        IReadOnlyCollection<ProductInteraction> interactions,
        IEnumerable<ViewedCart> carts,
        CancellationToken cancellation)
    {
        const string Sql =
            "select visitor, product_id from visitor_products where visitor = any(@Visitors) and in_cart";

        var newest = carts.GroupBy(cart => cart.Visitor).Select(shown => shown.MaxBy(cart => cart.At)!).ToArray();
        if (newest.Length == 0)
        {
            return [];
        }

        var known = await connection.QueryAsync<(string Visitor, string ProductId)>(
            Sql, new { Visitors = newest.Select(cart => cart.Visitor).ToArray() }, cancellation);
        var held = known
            .Concat(interactions.Where(entry => entry.Kind == ProductAction.Added)
                .Select(entry => (entry.Visitor, entry.ProductId)))
            .ToLookup(product => product.Visitor, product => product.ProductId);
        return newest.SelectMany(cart => held[cart.Visitor].Except(cart.ProductIds)
            .Select(product => new ProductInteraction(cart.Visitor, product, ProductAction.Missing, cart.At)));
    }

    // Rows are written in key order to avoid deadlocks between consumers.
    private static async Task UpsertInteractionsAsync(
        NpgsqlConnection connection, IEnumerable<ProductInteraction> interactions, CancellationToken cancellation)
    {
        // For events with the same time, a cart removal and the lower rating win, regardless of arrival order.
        const string Sql = """
            insert into visitor_products (
                visitor, product_id, bought, wished, last_at, in_cart, cart_at, rating, rated_at, wished_at, first_at,
                viewed_at)
            select visitor, product_id, bought, wished, coalesce(last_at, '-infinity'), in_cart, cart_at, rating,
                rated_at, wished_at, first_at, viewed_at
            from unnest(
                    @Visitors, @Products, @Bought, @Wished, @Times, @InCart, @CartTimes, @Ratings, @RatingTimes,
                    @WishTimes, @FirstTimes, @ViewTimes)
                as touched (
                    visitor, product_id, bought, wished, last_at, in_cart, cart_at, rating, rated_at, wished_at,
                    first_at, viewed_at)
            on conflict (visitor, product_id) do update
            set bought = visitor_products.bought or excluded.bought,
                wished = case when excluded.wished_at >= coalesce(visitor_products.wished_at, '-infinity')
                    then excluded.wished else visitor_products.wished end,
                wished_at = greatest(visitor_products.wished_at, excluded.wished_at),
                browser = null,
                first_at = least(first_event(visitor_products), excluded.first_at),
                last_at = greatest(visitor_products.last_at, excluded.last_at),
                viewed_at = greatest(visitor_products.viewed_at, excluded.viewed_at),
                in_cart = case
                    when excluded.cart_at is null then visitor_products.in_cart
                    when excluded.cart_at > coalesce(visitor_products.cart_at, '-infinity') then excluded.in_cart
                    when excluded.cart_at = visitor_products.cart_at
                        then excluded.in_cart and visitor_products.in_cart
                    else visitor_products.in_cart end,
                cart_at = greatest(visitor_products.cart_at, excluded.cart_at),
                rating = case
                    when excluded.rated_at > coalesce(visitor_products.rated_at, '-infinity') then excluded.rating
                    when excluded.rated_at = visitor_products.rated_at
                        then least(excluded.rating, visitor_products.rating)
                    else visitor_products.rating end,
                rated_at = greatest(visitor_products.rated_at, excluded.rated_at)
            """;

        var rows = interactions
            .GroupBy(entry => (entry.Visitor, entry.ProductId))
            .OrderBy(group => group.Key.Visitor, StringComparer.Ordinal)
            .ThenBy(group => group.Key.ProductId, StringComparer.Ordinal)
            .Select(group => new InteractionRow(group.Key.Visitor, group.Key.ProductId, [.. group]))
            .ToArray();
        await connection.ExecuteAsync(
            Sql,
            new
            {
                Visitors = rows.Select(row => row.Visitor).ToArray(),
                Products = rows.Select(row => row.ProductId).ToArray(),
                Bought = rows
                    .Select(row => row.Interactions.Any(entry => entry.Kind == ProductAction.Bought))
                    .ToArray(),
                Wished = rows.Select(row => row.LastWishlistEvent?.Kind == ProductAction.Wished).ToArray(),
                WishTimes = rows.Select(row => row.LastWishlistEvent?.At).ToArray(),
                Times = rows.Select(row => row.LastInteractionAt).ToArray(),
                FirstTimes = rows.Select(row => row.Interactions.Min(entry => entry.At)).ToArray(),
                ViewTimes = rows.Select(row => row.LastViewAt).ToArray(),
                InCart = rows.Select(row => row.LastCartEvent?.Kind == ProductAction.Added).ToArray(),
                CartTimes = rows.Select(row => row.LastCartEvent?.At).ToArray(),
                Ratings = rows.Select(row => row.LastRated?.Rating).ToArray(),
                RatingTimes = rows.Select(row => row.LastRated?.At).ToArray(),
            },
            cancellation);
    }

    private sealed record InteractionRow(
        string Visitor, string ProductId, IReadOnlyList<ProductInteraction> Interactions)
    {
        // The newest cart event. A removal wins a tie with an addition.
        public ProductInteraction? LastCartEvent => Interactions
            .Where(entry => entry.AffectsCart)
            .OrderBy(entry => entry.At)
            .ThenBy(entry => entry.Kind == ProductAction.Added ? 0 : 1)
            .LastOrDefault();

        // Wishlist removals and products missing from a cart do not indicate interest.
        public DateTimeOffset? LastInteractionAt => Interactions
            .Where(entry => entry.Kind is not (ProductAction.Unwished or ProductAction.Missing))
            .Max(entry => (DateTimeOffset?)entry.At);

        public DateTimeOffset? LastViewAt =>
            Interactions.Where(entry => entry.IsView).Max(entry => (DateTimeOffset?)entry.At);

        public ProductInteraction? LastWishlistEvent => Interactions
            .Where(entry => entry.Kind is ProductAction.Wished or ProductAction.Unwished)
            .OrderBy(entry => entry.At)
            .ThenBy(entry => entry.Kind)
            .LastOrDefault();

        public ProductInteraction? LastRated => Interactions
            .Where(entry => entry.Rating is not null)
            .OrderBy(entry => entry.At)
            .ThenByDescending(entry => entry.Rating)
            .LastOrDefault();
    }
}
