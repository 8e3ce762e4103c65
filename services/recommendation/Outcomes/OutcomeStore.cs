using Ecom.Recommendation.Experiments;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Rollouts;
using Ecom.Storage.Erasure;
using Ecom.Storage.Orders;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Recommendation.Outcomes;

/// <summary>
/// Stores potential outcomes and their attribution in the tables <c>outcome_events</c> and <c>answer_touches</c>.
/// </summary>
/// <remarks>
/// Consumers only record events, deduplicated by ID. One replica at a time counts them shortly afterwards, so the
/// metrics are the same whether a click or its order arrives first.
/// </remarks>
internal sealed class OutcomeStore(
    NpgsqlDataSource database,
    ErasedIds erased,
    IOptions<RecommendationOptions> options,
    TimeProvider clock)
{
    private const int BatchSize = 2_000;

    // Records the interactions and returns which of them are new. A response shows one variant of a group, so the other
    // variants and the parent count for the one that the visitor reacted to first.
    private const string RecordSql = """
        with events as (
            select answer_id, customer_id, anonymous_id, clicked, carted, at,
                   coalesce(
                       (select touch.product_id from answer_touches touch
                        where touch.answer_id = event.answer_id
                          and group_of(touch.product_id) = group_of(event.product_id)
                        order by touch.first_at
                        limit 1),
                       first_value(product_id) over (
                           partition by answer_id, group_of(product_id) order by at, product_id)) as product_id
            from unnest(@Answers, @Products, @Customers, @Browsers, @Clicked, @Carted, @Times)
                 as event (answer_id, product_id, customer_id, anonymous_id, clicked, carted, at)
        ), incoming as (
            select answer_id, product_id, max(customer_id) as customer_id, max(anonymous_id) as anonymous_id,
                   bool_or(clicked) as clicked, bool_or(carted) as carted, min(at) as at
            from events
            group by answer_id, product_id
        ), before as (
            select touch.answer_id, touch.product_id, touch.clicked, touch.carted
            from answer_touches touch
            join incoming using (answer_id, product_id)
        ), recorded as (
            insert into answer_touches (answer_id, product_id, customer_id, anonymous_id, clicked, carted, first_at)
            select answer_id, product_id, customer_id, anonymous_id, clicked, carted, at from incoming
            on conflict (answer_id, product_id) do update
            set clicked = answer_touches.clicked or excluded.clicked,
                carted = answer_touches.carted or excluded.carted,
                first_at = least(answer_touches.first_at, excluded.first_at),
                customer_id = coalesce(answer_touches.customer_id, excluded.customer_id),
                anonymous_id = coalesce(answer_touches.anonymous_id, excluded.anonymous_id)
        )
        select incoming.answer_id, incoming.at,
               incoming.clicked and not coalesce(before.clicked, false) as clicked,
               incoming.carted and not coalesce(before.carted, false) as carted
        from incoming
        left join before using (answer_id, product_id)
        """;

    /// <summary>Records events. Duplicates are ignored.</summary>
    public async Task RecordAsync(IReadOnlyList<OutcomeEvent> events, CancellationToken cancellation)
    {
        if (events.Count == 0)
        {
            return;
        }

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);
        var changed = await ChangedOrders.FindAsync(connection, events.Select(one => one.OrderId), cancellation);
        await WriteAsync(connection, events.Where(one => !changed.Contains(one.OrderId)), cancellation);
        await connection.CommitAsync(cancellation);
    }

    /// <summary>Records events in the open transaction, which must hold the erasure lock.</summary>
    public async Task WriteAsync(
        NpgsqlConnection connection, IEnumerable<OutcomeEvent> events, CancellationToken cancellation)
    {
        const string Sql = """
            insert into outcome_events (event_id, product_id, kind, answer_id, order_id, customer_id, anonymous_id,
                                        amount, deductions, occurred_at)
            select * from unnest(
                    @Ids, @Products, @Kinds, @Answers, @Orders, @Customers, @Browsers, @Amounts, @Deductions, @Times)
                as one (event_id, product_id, kind, answer_id, order_id)
            where not exists (select from bought_orders b where b.order_id = one.order_id and cancelled)
            order by 1, 2
            on conflict do nothing
            """;

        // An event older than the retention period could not be distinguished from its own redelivery.
        var oldest = clock.GetUtcNow() - options.Value.AttributionWindow - OutcomeRetentionStore.Redelivery;
        var recent = events.Where(one => one.OccurredAt > oldest).ToArray();
        if (recent.Length == 0)
        {
            return;
        }

        var erasedIds = await erased.FindAsync(connection, recent.SelectMany(one => one.Visitors), cancellation);
        var retained = recent.Where(one => !one.Visitors.Any(erasedIds.Contains)
            && !erasedIds.Covers(one.Visitors.FirstOrDefault(), one.OccurredAt)).ToArray();
        await connection.ExecuteAsync(
            Sql,
            new
            {
                Ids = retained.Select(one => one.EventId).ToArray(),
                Products = retained.Select(one => one.ProductId).ToArray(),
                Kinds = retained.Select(one => one.Kind).ToArray(),
                Answers = retained.Select(one => one.AnswerId).ToArray(),
                Orders = retained.Select(one => one.OrderId).ToArray(),
                Customers = retained.Select(one => one.CustomerId).ToArray(),
                Browsers = retained.Select(one => one.AnonymousId).ToArray(),
                Amounts = retained.Select(one => one.Amount).ToArray(),
                Deductions = retained.Select(one => one.Deductions).ToArray(),
                Times = retained.Select(one => one.OccurredAt.ToUniversalTime()).ToArray(),
            },
            cancellation);
    }

    /// <summary>Reverses the credit of cancelled orders once, by detaching their purchases.</summary>
    public static async Task CancelAsync(
        NpgsqlConnection connection, (string OrderId, Guid EventId)[] cancelled, CancellationToken cancellation)
    {
        const string Sql = """
            with reversed as (
                update outcome_events o set order_id = null
                from unnest(@orders, @events) as cancelled (order_id, cause)
                where o.order_id = any(@orders) and o.order_id = cancelled.order_id
                returning o.*, cause)
            insert into outcome_events (
                event_id, product_id, kind, customer_id, anonymous_id, amount, deductions, occurred_at)
            select cause, product_id, 'cancel', customer_id, anonymous_id, -amount, -deductions, occurred_at
            from reversed
            order by product_id
            on conflict do nothing
            """;

        var orders = Array.ConvertAll(cancelled, one => one.OrderId);
        var events = Array.ConvertAll(cancelled, one => one.EventId);
        await connection.ExecuteAsync(Sql, new { orders, events }, cancellation);
    }

    /// <summary>
    /// Attributes and counts the pending events: first those with a response ID, then carts and orders by the visitor's
    /// last interaction with the product.
    /// </summary>
    /// <returns>The number of events processed and their credits. The caller repeats until there are none.</returns>
    public async Task<(int Events, IReadOnlyList<Credit> Credits)> CountAsync(CancellationToken cancellation)
    {
        const string Waiting = """
            select event_id, product_id, kind, answer_id, customer_id, anonymous_id, amount, deductions, occurred_at
            from outcome_events
            where not counted and (answer_id is not null or recorded_at < clock_timestamp() - @Delay)
            order by recorded_at
            limit @BatchSize
            for update
            """;
        const string Done = """
            update outcome_events set counted = true
            from unnest(@Ids, @Products) as done (event_id, product_id)
            where outcome_events.event_id = done.event_id and outcome_events.product_id = done.product_id
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        var waiting = await connection.QueryAsync<OutcomeEvent>(
            Waiting, new { Delay = options.Value.AttributionDelay, BatchSize }, cancellation);
        if (waiting.Count == 0)
        {
            return (0, []);
        }

        var credits = await RecordClicksAsync(connection, waiting, cancellation);
        credits.AddRange(await AttributionStore.AttributeAsync(
            connection, waiting, options.Value.AttributionWindow, cancellation));
        await AttributionStore.CreditAsync(connection, credits, cancellation);
        await ExposureStore.CreditAsync(connection, credits, waiting, cancellation);
        await RolloutVisitorStore.CreditAsync(connection, credits, cancellation);
        await connection.ExecuteAsync(
            Done,
            new
            {
                Ids = waiting.Select(one => one.EventId).ToArray(),
                Products = waiting.Select(one => one.ProductId).ToArray(),
            },
            cancellation);
        await connection.CommitAsync(cancellation);
        return (waiting.Count, credits);
    }

    /// <summary>Erases the outcome events of a customer and their browsers.</summary>
    /// <param name="visitors">The <see cref="Recommendation.Visitors.Visitor"/> keys.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task EraseAsync(IReadOnlyCollection<string> visitors, CancellationToken cancellation)
    {
        const string Sql = """
            delete from outcome_events
            where customer_id = any(@customers) or anonymous_id = any(@browsers);
            delete from answer_touches
            where customer_id = any(@customers) or anonymous_id = any(@browsers);
            """;

        var (customers, browsers) = Recommendation.Visitors.Visitor.SplitIds(visitors);
        await database.ExecuteAsync(Sql, new { customers, browsers }, cancellation);
    }

    /// <summary>Records the interactions that carry a response ID.</summary>
    /// <returns>
    /// The new interactions. Each product of a response counts at most one click and one cart addition.
    /// </returns>
    private static async Task<List<Credit>> RecordClicksAsync(
        NpgsqlConnection connection, IReadOnlyCollection<OutcomeEvent> events, CancellationToken cancellation)
    {
        var named = events.Where(one => ResponseId.TryRead(one.AnswerId) is not null).ToArray();
        var rows = await connection.QueryAsync<(string AnswerId, DateTimeOffset At, bool Clicked, bool Carted)>(
            RecordSql,
            new
            {
                Answers = named.Select(one => one.AnswerId).ToArray(),
                Products = named.Select(one => one.ProductId).ToArray(),
                Customers = named.Select(one => one.CustomerId).ToArray(),
                Browsers = named.Select(one => one.AnonymousId).ToArray(),
                Clicked = named.Select(one => one.Kind == "click").ToArray(),
                Carted = named.Select(one => one.Kind == "cart").ToArray(),
                Times = named.Select(one => one.OccurredAt.ToUniversalTime()).ToArray(),
            },
            cancellation);
        return
        [
            .. rows.Where(row => row.Clicked || row.Carted).Select(row => new Credit
            {
                Response = ResponseId.TryRead(row.AnswerId)!,
                At = row.At,
                Clicks = row.Clicked ? 1 : 0,
                Carts = row.Carted ? 1 : 0,
            }),
        ];
    }
}
