using Ecom.Contracts.Payments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Payments;

/// <summary>Keeps the ids that the checkout, the shop and the payment provider have for one payment.</summary>
internal static class PaymentIdStore
{
    /// <summary>Returns the SQL for the payment that has an id as its own or another id. It may give null.</summary>
    public static string Resolve(string id) => $"""
        coalesce(
            (select payment_id from decisions where payment_id = {id}),
            (select payment_id from decisions where other_ids && array[{id}::text]
                order by succeeded is true desc, attempted_at desc limit 1))
        """;

    /// <summary>Adds a report's ids to the stored payment that it is about. Hold the report's locks.</summary>
    /// <returns>The id of that payment, or null if there is none.</returns>
    public static async Task<string?> JoinAsync(
        NpgsqlConnection connection, PaymentAttempted report, CancellationToken cancellation)
    {
        const string Select = """
            select payment_id, other_ids, reporters, order_id, amount, currency, card_hash,
                texts ->> 'email' as email_hash, succeeded, was_blocked, attempted_at
            from decisions d
            """;
        const string Sql = $"""
            {Select} where payment_id = any(@ids)
            union all {Select} where other_ids && @otherIds
            union all {Select} where order_id = any(@orders) and amount = @Amount
            union all {Select} where {IdentifierQuery.Values} && @buyer and amount = @Amount
                and tstzrange(@from, @until, '[]') @> attempted_at
            """;

        string[] ids = [report.PaymentId, .. report.OtherIds ?? []];
        var orders = PaymentMatch.GetOrderIds(report.OrderId, report.OtherIds);
        var arguments = new
        {
            ids,
            otherIds = ids.Union(orders.Select(id => PaymentMatch.OrderIdPrefix + id)).ToArray(),
            orders = orders.SelectMany(id => new[] { id, $"#{id}" }).ToArray(),
            report.Amount.Amount,
            buyer = new[] { report.CardHash, report.EmailHash }.OfType<string>().ToArray(),
            from = report.AttemptedAt.ToUniversalTime() - PaymentMatch.BuyerWindow,
            until = report.AttemptedAt.ToUniversalTime() + PaymentMatch.BuyerWindow,
        };
        var candidates = await connection.QueryAsync<PaymentMatch>(Sql, arguments, cancellation);
        if (PaymentMatch.Choose(report, candidates) is not { PaymentId: var paymentId })
        {
            return null;
        }

        await AddAsync(connection, paymentId, ids, report.ReportedBy, cancellation);
        await connection.ExecuteAsync(LockStore.CommitAndKeep, null, cancellation);
        return paymentId;
    }

    public static Task AddAsync(
        NpgsqlConnection connection, string paymentId, string[] ids, string? reporter, CancellationToken cancellation)
    {
        const int MaxIds = 50;
        const string Sql = $"""
            update decisions
            set other_ids = (other_ids || array(select unnest(@ids) except select unnest(other_ids || payment_id)))
                    [1 : @MaxIds],
                reporters = coalesce(reporters, array['{PaymentMatch.Checkout}']) || array(
                    select @reporter::text except select unnest(coalesce(reporters, array['{PaymentMatch.Checkout}'])))
            where payment_id = @paymentId
            """;

        reporter ??= PaymentMatch.Checkout;
        return connection.ExecuteAsync(Sql, new { paymentId, ids, reporter, MaxIds }, cancellation);
    }
}
