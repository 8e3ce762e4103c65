using Ecom.Recommendation.Outcomes;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Recommendation.Storage;

/// <summary>Clicks and carts on the products of answers: table <c>answer_touches</c>.</summary>
internal static class AnswerTouches
{
    // Notes reactions, and tells of each what was not known before.
    private const string Note = """
        with incoming as (
            select answer_id, product_id, max(customer_id) as customer_id, max(anonymous_id) as anonymous_id,
                   bool_or(clicked) as clicked, bool_or(carted) as carted, min(at) as at
            from unnest(@Answers, @Products, @Customers, @Browsers, @Clicked, @Carted, @Times)
                 as event (answer_id, product_id, customer_id, anonymous_id, clicked, carted, at)
            group by answer_id, product_id
        ), before as (
            select touch.answer_id, touch.product_id, touch.clicked, touch.carted
            from answer_touches touch
            join incoming using (answer_id, product_id)
        ), noted as (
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

    /// <summary>Notes reactions that name their answer.</summary>
    /// <returns>Those that are new: an answer's product counts one click and one cart.</returns>
    public static async Task<List<Credit>> NoteAsync(
        NpgsqlConnection connection, IReadOnlyCollection<OutcomeEvent> events, CancellationToken cancellation)
    {
        var named = events.Where(one => AnswerId.TryRead(one.AnswerId) is not null).ToArray();
        var rows = await connection.QueryAsync<TouchRow>(
            Note,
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
                Answer = AnswerId.TryRead(row.AnswerId)!,
                At = row.At,
                Clicks = row.Clicked ? 1 : 0,
                Carts = row.Carted ? 1 : 0,
            }),
        ];
    }

    private sealed record TouchRow
    {
        public required string AnswerId { get; init; }

        public required DateTimeOffset At { get; init; }

        public required bool Clicked { get; init; }

        public required bool Carted { get; init; }
    }
}
