using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.FeatureStore.Events;

/// <summary>
/// Matches disputes with their payments, whichever arrives first, using the table <c>waiting_disputes</c>.
/// </summary>
internal static class DisputeStore
{
    // A payment and its dispute can arrive concurrently on two queues, and one must see the other. Locks are always
    // taken in the same order to avoid deadlocks.
    public static Task LockPaymentsAsync(
        NpgsqlConnection connection, string[] payments, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            """
            select pg_advisory_xact_lock(key) from (
                select distinct hashtextextended('payment ' || payment, 0) as key from unnest(@payments) as payment
                order by key) as keys
            """,
            new { payments },
            cancellation);

    public static async Task<ShopEvent?> FindPaymentAsync(
        NpgsqlConnection connection, string payment, CancellationToken cancellation)
    {
        var sql = $"""
            select {EventRow.Columns}
            from shop_events
            where kind = 'PaymentAttempted' and reference = $1
            limit 1
            """;

        await using var command = new NpgsqlCommand(sql, connection) { Parameters = { new() { Value = payment } } };
        await using var row = await command.ExecuteReaderAsync(cancellation);
        return await row.ReadAsync(cancellation) ? EventRow.Read(row) : null;
    }

    public static Task AddAsync(
        NpgsqlConnection connection, Guid messageId, PaymentDisputed dispute, CancellationToken cancellation)
    {
        const string Sql = """
            insert into waiting_disputes (event_id, message_id, payment_id, disputed_at, backfill)
            values (@EventId, @messageId, @PaymentId, @At, @Backfill)
            on conflict do nothing
            """;

        return connection.ExecuteAsync(
            Sql,
            new
            {
                dispute.EventId,
                messageId,
                dispute.PaymentId,
                At = dispute.DisputedAt.UtcDateTime,
                dispute.Backfill,
            },
            cancellation);
    }

    public static async Task<IReadOnlyList<WaitingDispute>> TakeAsync(
        NpgsqlConnection connection, string[] payments, CancellationToken cancellation)
    {
        const string Sql = """
            delete from waiting_disputes
            where payment_id = any(@payments)
            returning event_id, message_id, payment_id, disputed_at, backfill
            """;

        return await connection.QueryAsync<WaitingDispute>(Sql, new { payments }, cancellation);
    }
}

/// <summary>A dispute whose payment has not arrived yet.</summary>
internal sealed record WaitingDispute
{
    public required Guid EventId { get; init; }

    public required Guid MessageId { get; init; }

    public required string PaymentId { get; init; }

    public required DateTimeOffset DisputedAt { get; init; }

    public required bool Backfill { get; init; }

    public PaymentDisputed ToContract() => new()
    {
        EventId = EventId,
        PaymentId = PaymentId,
        DisputedAt = DisputedAt,
        ReceivedAt = DisputedAt,
        Backfill = Backfill,
        PartitionKey = PaymentId,
    };
}
