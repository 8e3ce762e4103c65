using System.Runtime.CompilerServices;
using Ecom.Contracts.Payments;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Fraud.Storage;

/// <summary>Reads payments back from their decisions: as much of each as online state is made of.</summary>
internal sealed class PaymentLedger(NpgsqlDataSource database)
{
    private const string Columns = """
        payment_id, customer_id, anonymous_id, card_hash, device_id, ip_hash, base_amount, base_currency,
        attempted_at, succeeded, texts::text as texts
        """;

    public async Task<long> CountAsync(CancellationToken cancellation)
    {
        return await database.ExecuteScalarAsync<long>(
            "select count(*) from decisions", null, cancellation, timeoutSeconds: 0);
    }

    /// <summary>One payment, which was decided.</summary>
    public static async Task<PaymentAttempted> ReadAsync(
        NpgsqlConnection connection, string paymentId, CancellationToken cancellation)
    {
        const string Sql = $"select {Columns} from decisions where payment_id = @paymentId";

        return (await connection.QuerySingleAsync<PaymentRow>(Sql, new { paymentId }, cancellation)).ToPayment();
    }

    /// <summary>Those of some payments that were decided.</summary>
    public static async Task<IReadOnlyList<PaymentAttempted>> ReadManyAsync(
        NpgsqlConnection connection, string[] paymentIds, CancellationToken cancellation)
    {
        const string Sql = $"select {Columns} from decisions where payment_id = any(@paymentIds)";

        var rows = await connection.QueryAsync<PaymentRow>(Sql, new { paymentIds }, cancellation);
        return [.. rows.Select(row => row.ToPayment())];
    }

    /// <summary>The payments after one, by id, in ranges of so many; an empty text begins.</summary>
    public async IAsyncEnumerable<PaymentRange> RangesAsync(
        string after, int payments, [EnumeratorCancellation] CancellationToken cancellation)
    {
        const string Sql = """
            select payment_id from decisions
            where payment_id > @after
            order by payment_id
            offset @payments - 1
            limit 1
            """;

        while (true)
        {
            var last = await database.ExecuteScalarAsync<string?>(Sql, new { after, payments }, cancellation);
            yield return new PaymentRange(after, last);
            if (last is null)
            {
                yield break;
            }

            after = last;
        }
    }

    /// <summary>The payments of a range.</summary>
    public static async Task<IReadOnlyList<PaymentAttempted>> ReadAsync(
        NpgsqlConnection connection, PaymentRange range, CancellationToken cancellation)
    {
        const string Sql = $"select {Columns} from decisions where payment_id > @After";

        var rows = await connection.QueryAsync<PaymentRow>(
            range.Last is null ? Sql : $"{Sql} and payment_id <= @Last", range, cancellation);
        return [.. rows.Select(row => row.ToPayment())];
    }

    /// <summary>
    /// Payments decided before an instant whose attempt or outcome is not noted as counted, by id: after an outage of
    /// Redis they are many.
    /// </summary>
    public async Task<IReadOnlyList<PaymentAttempted>> ReadUncountedAsync(
        DateTimeOffset before, int limit, CancellationToken cancellation)
    {
        const string Sql = $"""
            select {Columns} from decisions
            where payment_id = any(array(
                select payment_id from uncounted where since < @Before order by payment_id limit @limit))
            """;

        var rows = await database.QueryAsync<PaymentRow>(Sql, new { Before = before.UtcDateTime, limit }, cancellation);
        return [.. rows.Select(row => row.ToPayment())];
    }
}

/// <summary>Payments whose ids follow each other.</summary>
/// <param name="After">The id before the first; empty for the very first.</param>
/// <param name="Last">The last id; null for all that come after.</param>
internal sealed record PaymentRange(string After, string? Last);
