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

    /// <summary>Adds each report's ids to the stored payment that it is about. Hold the reports' locks.</summary>
    /// <returns>For each report, the id of that payment, or null if there is none.</returns>
    public static async Task<string?[]> JoinAsync(
        NpgsqlConnection connection, PaymentAttempted[] reports, CancellationToken cancellation)
    {
        var joined = new string?[reports.Length];
        var found = reports is [] ? null : await FindAsync(connection, reports, cancellation);
        foreach (var (at, report) in reports.Index())
        {
            var candidates = found?[at] ?? (await FindAsync(connection, [report], cancellation))[0];
            if (PaymentMatch.Choose(report, candidates) is { PaymentId: var paymentId })
            {
                await AddAsync(connection, paymentId, GetIds(report), report.ReportedBy, cancellation);
                await connection.ExecuteAsync(LockStore.CommitAndKeep, null, cancellation);

                // The payment has new ids and reporters, which the later reports must see.
                (joined[at], found) = (paymentId, null);
            }
        }

        return joined;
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

    private static string[] GetIds(PaymentAttempted report) => [report.PaymentId, .. report.OtherIds ?? []];

    // Returns the candidates by the index of their report.
    private static async Task<ILookup<int, PaymentMatch>> FindAsync(
        NpgsqlConnection connection, PaymentAttempted[] reports, CancellationToken cancellation)
    {
        const string Select = """
            select payment_id, other_ids, reporters, order_id, amount, currency, card_hash,
                texts ->> 'email' as email_hash, succeeded, was_blocked, attempted_at
            from decisions d
            """;
        const string Sql = $"""
            select report, found.*
            from json_to_recordset(@rows::json) as sent (
                report int, ids text[], all_ids text[], orders text[], total bigint, buyer text[], since timestamptz,
                until timestamptz)
            cross join lateral (
                {Select} where payment_id = any(ids)
                union all {Select} where other_ids && all_ids
                union all {Select} where order_id = any(orders) and amount = total
                union all {Select} where {IdentifierQuery.Values} && buyer and amount = total
                    and tstzrange(since, until, '[]') @> attempted_at
                offset 0) as found
            """;

        var rows = JsonRows.Serialize(
            from one in reports.Index()
            let report = one.Item
            let orders = PaymentMatch.GetOrderIds(report.OrderId, report.OtherIds)
            select new
            {
                Report = one.Index,
                Ids = GetIds(report),
                AllIds = GetIds(report).Union(orders.Select(id => PaymentMatch.OrderIdPrefix + id)),
                Orders = orders.SelectMany(id => new[] { id, $"#{id}" }),
                Total = report.Amount.Amount,
                Buyer = new[] { report.CardHash, report.EmailHash }.OfType<string>(),
                Since = report.AttemptedAt - PaymentMatch.BuyerWindow,
                Until = report.AttemptedAt + PaymentMatch.BuyerWindow,
            });
        return (await connection.QueryAsync<PaymentMatch>(Sql, new { rows }, cancellation)).ToLookup(one => one.Report);
    }
}
