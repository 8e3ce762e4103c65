using System.Text.Json;
using Ecom.Fraud.Payments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Decisions;

/// <summary>Keeps the bank results whose message overtook that of their payment.</summary>
internal sealed class WaitingResultStore(NpgsqlDataSource database, TimeProvider clock)
{
    private static readonly TimeSpan _maxWait = TimeSpan.FromDays(7);

    public Task AddAsync(string paymentId, BankResult result, CancellationToken cancellation) => database.ExecuteAsync(
        "insert into waiting_bank_results (payment_id, result, received_at) values (@paymentId, @json::jsonb, @now)",
        new { paymentId, json = JsonSerializer.Serialize(result, JsonSerializerOptions.Web), now = clock.GetUtcNow() },
        cancellation);

    /// <summary>Passes on the results whose payment has arrived or that waited too long, and deletes them.</summary>
    public async Task DrainAsync(Func<string, BankResult, Task> apply, CancellationToken cancellation)
    {
        var ready = $"""
            select position, payment_id, result::text from waiting_bank_results w
            where received_at < @expired or {PaymentIdStore.Resolve("w.payment_id")} is not null
            order by position
            limit 1000
            """;

        foreach (var (position, paymentId, json) in await database.QueryAsync<(long, string, string)>(
            ready, new { expired = clock.GetUtcNow() - _maxWait }, cancellation))
        {
            await apply(paymentId, DecisionRow.Parse<BankResult>(json)!);
            await database.ExecuteAsync(
                "delete from waiting_bank_results where position = @position", new { position }, cancellation);
        }
    }
}
