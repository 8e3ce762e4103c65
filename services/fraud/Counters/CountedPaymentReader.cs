using System.Runtime.CompilerServices;
using System.Text.Json;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Counters;

/// <summary>Reads stored payments for counters.</summary>
internal sealed class CountedPaymentReader(NpgsqlDataSource database)
{
    public const int PageSize = 1_000;

    private const string Select =
        "select payment_id, attempted_at, customer_id, base_amount, succeeded, texts::text from decisions";

    /// <summary>Returns the payments in [from, to), oldest first.</summary>
    public async IAsyncEnumerable<CountedPayment> ReadAsync(
        DateTimeOffset from, DateTimeOffset to, [EnumeratorCancellation] CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var after = (from, "");
        while (await ReadPageAsync(connection, after, to, cancellation) is [.., var last] page)
        {
            after = (last.At, last.Id);
            foreach (var payment in page)
            {
                yield return payment;
            }
        }
    }

    /// <summary>Returns a page of the newest payments, newest first.</summary>
    public async Task<List<CountedPayment>> ReadNewestAsync(CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await QueryAsync(
            connection, $"{Select} order by attempted_at desc limit @PageSize", new { PageSize }, cancellation);
    }

    /// <summary>Returns the time of the payment that has so many newer ones, or null if there are fewer.</summary>
    public async Task<DateTimeOffset?> FindStartAsync(int newer, DateTimeOffset to, CancellationToken cancellation)
    {
        const string Sql = """
            select attempted_at from decisions where attempted_at < @To order by attempted_at desc offset @newer limit 1
            """;

        return await database.ExecuteScalarAsync<DateTime?>(Sql, new { newer, To = to.UtcDateTime }, cancellation);
    }

    public static Task<List<CountedPayment>> ReadPageAsync(
        NpgsqlConnection connection,
        (DateTimeOffset At, string Id) after,
        DateTimeOffset to,
        CancellationToken cancellation)
    {
        const string Sql = $"""
            {Select}
            where (attempted_at, payment_id) > (@At, @Id) and attempted_at < @To
            order by attempted_at, payment_id
            limit @PageSize
            """;

        return QueryAsync(
            connection, Sql, new { At = after.At.UtcDateTime, after.Id, To = to.UtcDateTime, PageSize }, cancellation);
    }

    public static Task<List<CountedPayment>> ReadManyAsync(
        NpgsqlConnection connection, string[] ids, CancellationToken cancellation) =>
        QueryAsync(connection, $"{Select} where payment_id = any(@ids)", new { ids }, cancellation);

    private static async Task<List<CountedPayment>> QueryAsync(
        NpgsqlConnection connection, string sql, object parameters, CancellationToken cancellation) =>
        (await connection.QueryAsync<(string Id, DateTime At, string? Customer, long Amount, bool? Paid, string Texts)>(
            sql, parameters, cancellation))
        .ConvertAll(row => new CountedPayment(
            row.Id, row.At, row.Customer, row.Amount, row.Paid,
            JsonSerializer.Deserialize<Dictionary<string, string>>(row.Texts)!));
}
