using Ecom.Recommendation.Responses;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Outcomes;

/// <summary>
/// Attributes events to responses. It contains the SQL for the transaction of <see cref="OutcomeStore"/>.
/// </summary>
internal static class AttributionStore
{
    // Selects the visitor's few interactions by index first, which needs an array of browsers rather than a subquery.
    // Filtering by time first would make the server read all visitors' interactions in the window.
    private const string LastInteraction = """
        select event.kind, event.amount, event.deductions, event.at, touch.answer_id, touch.product_id, touch.carted
        from unnest(@Kinds, @Products, @Customers, @Browsers, @Amounts, @Deductions, @Times)
             as event (kind, product_id, customer_id, anonymous_id, amount, deductions, at)
        cross join lateral (
            with known as materialized (
                select answer_id, product_id, carted, first_at
                from answer_touches
                where customer_id = event.customer_id
                   or anonymous_id = event.anonymous_id
                   or anonymous_id = any(array(
                       select anonymous_id from identities where customer_id = event.customer_id))
            )
            select answer_id, product_id, carted
            from known
            where first_at <= event.at and first_at > event.at - @window
              and group_of(product_id) = group_of(event.product_id)
            order by first_at desc
            limit 1) touch
        """;

    // A cart addition counts once per response and product.
    private const string Carted = """
        update answer_touches set carted = true
        from unnest(@Answers, @Products) as found (answer_id, product_id)
        where answer_touches.answer_id = found.answer_id and answer_touches.product_id = found.product_id
        """;

    /// <summary>
    /// Attributes carts and orders that carry no response ID. They are credited to the last response whose product the
    /// same customer, or one of their browsers, interacted with within the window. Any variant of the product counts.
    /// </summary>
    public static async Task<IReadOnlyList<Credit>> AttributeAsync(
        NpgsqlConnection connection,
        IReadOnlyCollection<OutcomeEvent> events,
        TimeSpan window,
        CancellationToken cancellation)
    {
        var open = events.Where(one => one.AnswerId is null).ToArray();
        if (open.Length == 0)
        {
            return [];
        }

        var rows = await connection.QueryAsync<AttributionRow>(
            LastInteraction,
            new
            {
                Kinds = open.Select(one => one.Kind).ToArray(),
                Products = open.Select(one => one.ProductId).ToArray(),
                Customers = open.Select(one => one.CustomerId).ToArray(),
                Browsers = open.Select(one => one.AnonymousId).ToArray(),
                Amounts = open.Select(one => one.Amount).ToArray(),
                Deductions = open.Select(one => one.Deductions).ToArray(),
                Times = open.Select(one => one.OccurredAt.ToUniversalTime()).ToArray(),
                window,
            },
            cancellation);
        var carts = rows
            .Where(row => row.Kind == "cart" && !row.Carted)
            .DistinctBy(row => (row.AnswerId, row.ProductId))
            .ToArray();
        await connection.ExecuteAsync(
            Carted,
            new
            {
                Answers = carts.Select(row => row.AnswerId).ToArray(),
                Products = carts.Select(row => row.ProductId).ToArray(),
            },
            cancellation);
        return [.. carts.Concat(rows.Where(row => row.Kind != "cart")).Select(ToCredit)];
    }

    /// <summary>Adds credits to the metrics of the hour in which the response was served.</summary>
    public static Task CreditAsync(
        NpgsqlConnection connection, IReadOnlyCollection<Credit> credits, CancellationToken cancellation)
    {
        const string Sql = """
            insert into answer_hours (
                hour, placement, model_version, experiment, arm, clicks, carts, orders, revenue, deductions)
            select * from unnest(
                @Hours, @Placements, @Models, @Experiments, @Arms, @Clicks, @Carts, @Orders, @Revenues, @Deductions)
            order by 1, 2, 3, 4, 5
            on conflict (hour, placement, model_version, experiment, arm) do update
            set clicks = answer_hours.clicks + excluded.clicks,
                carts = answer_hours.carts + excluded.carts,
                orders = answer_hours.orders + excluded.orders,
                revenue = answer_hours.revenue + excluded.revenue,
                deductions = answer_hours.deductions + excluded.deductions
            """;

        var groups = credits
            .GroupBy(credit => (Hour: Hours.Floor(credit.Response.ServedAt), credit.Response.Slice))
            .ToArray();
        return connection.ExecuteAsync(
            Sql,
            new
            {
                Hours = groups.Select(group => group.Key.Hour).ToArray(),
                Placements = groups.Select(group => group.Key.Slice.Placement).ToArray(),
                Models = groups.Select(group => group.Key.Slice.ModelVersion).ToArray(),
                Experiments = groups.Select(group => group.Key.Slice.Experiment).ToArray(),
                Arms = groups.Select(group => group.Key.Slice.Arm).ToArray(),
                Clicks = groups.Select(group => group.Sum(credit => credit.Clicks)).ToArray(),
                Carts = groups.Select(group => group.Sum(credit => credit.Carts)).ToArray(),
                Orders = groups.Select(group => group.Sum(credit => credit.Orders)).ToArray(),
                Revenues = groups.Select(group => group.Sum(credit => credit.Revenue)).ToArray(),
                Deductions = groups.Select(group => group.Sum(credit => credit.Deductions)).ToArray(),
            },
            cancellation);
    }

    private static Credit ToCredit(AttributionRow row) => new()
    {
        Response = ResponseId.TryRead(row.AnswerId)!,
        At = row.At,
        Carts = row.Kind == "cart" ? 1 : 0,
        Orders = row.Kind switch { "buy" => 1, "cancel" => -1, _ => 0 },
        Revenue = row.Kind == "cart" ? 0 : row.Amount,
        Deductions = row.Deductions,
    };

    private sealed record AttributionRow
    {
        public required string Kind { get; init; }

        public required long Amount { get; init; }

        public required long Deductions { get; init; }

        public required DateTimeOffset At { get; init; }

        public required string AnswerId { get; init; }

        public required string ProductId { get; init; }

        public required bool Carted { get; init; }
    }
}
