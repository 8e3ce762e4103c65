using Ecom.Contracts;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Payments;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Ecom.Storage.Restores;
using Npgsql;

namespace Ecom.Fraud.Labels;

/// <summary>Publishes <see cref="PaymentOutcomeChanged"/> for the stored labels and stopped payments.</summary>
/// <remarks>It follows the tables, so it covers every writer.</remarks>
internal sealed class OutcomeWriter(NpgsqlDataSource database, Outbox outbox) : IRestoreStep
{
    private const int BatchSize = 500;

    // Both conditions are those of partial indexes. A label is counted once its payment has arrived.
    private const string Claim = """
        with labelled as (
            update labels set published = true
            where position = any(array(
                select position from labels where counted is not null and not published and source <> 'maturity'
                order by position limit @BatchSize for no key update skip locked))
            returning payment_id, backfill
        ), stopped as (
            update decisions set published_stop = not published_stop
            where payment_id = any(array(
                select payment_id from decisions
                where published_stop <> (decision <> 'Allow' and customer_id is not null)
                order by payment_id limit @BatchSize for no key update skip locked))
            returning payment_id, backfill
        )
        select payment_id, bool_and(backfill) from (table labelled union all table stopped) as claimed group by 1
        """;

    // Unlike a counter, the database's time keeps increasing after a restore.
    private const string Read = $"""
        select payment_id, order_id, customer_id, amount, currency, base_amount, base_currency,
            (extract(epoch from clock_timestamp()) * 1000000)::bigint as version, fraud is true as is_fraud,
            published_stop and fraud is null and succeeded is not false as is_suspected,
            has_dispute is true and succeeded is not false as is_disputed,
            coalesce(known_at, decided_at) as changed_at
        from decisions d
        cross join lateral (
            select (array_agg(fraud order by {LabelStore.Newest}))[1] as fraud,
                bool_or(source = 'dispute' and not superseded and coalesce(status, 'open') in ('open', 'lost'))
                    as has_dispute,
                max(known_at) as known_at
            from labels where payment_id = d.payment_id and source <> 'maturity') as known
        where payment_id = any(@ids)
        """;

    /// <summary>Publishes a batch of changed outcomes, and returns whether there may be more.</summary>
    public async Task<bool> PublishAsync(CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await LockStore.ShareErasureAsync(connection, cancellation);
        var isImported = (await connection.QueryAsync<(string, bool)>(Claim, new { BatchSize }, cancellation))
            .ToDictionary();
        if (isImported.Count == 0)
        {
            return false;
        }

        var rows = await connection.QueryAsync<Row>(Read, new { ids = isImported.Keys.ToArray() }, cancellation);
        var outcomes = rows.Select(row => new OutboxMessage(Guid.NewGuid(), row.ToMessage(isImported[row.PaymentId])));
        await outbox.AddAsync(connection, [.. outcomes, HoldSignal.Create()], cancellation);
        await connection.CommitAsync(cancellation);
        return true;
    }

    /// <summary>Has the outcomes published again that may have been in RabbitMQ.</summary>
    public Task RecoverAsync(Restore restore, CancellationToken cancellation) => restore.Connection.ExecuteAsync(
        """
        update labels set published = false where published;
        update decisions set published_stop = decision = 'Allow'
        where customer_id is not null and (decision <> 'Allow' or revisions @> '[{"decision": "Review"}]')
        """,
        null,
        cancellation,
        timeoutSeconds: 0);

    private sealed record Row(
        string PaymentId,
        string? OrderId,
        string? CustomerId,
        long Amount,
        string Currency,
        long BaseAmount,
        string BaseCurrency,
        long Version,
        bool IsFraud,
        bool IsSuspected,
        bool IsDisputed,
        DateTime ChangedAt)
    {
        public PaymentOutcomeChanged ToMessage(bool backfill) => new()
        {
            PaymentId = PaymentId,
            Version = Version,
            OrderId = OrderId,
            CustomerId = CustomerId,
            IsFraud = IsFraud,
            IsSuspected = IsSuspected,
            Disputed = !IsDisputed ? null : new Money
            {
                Amount = Amount,
                Currency = Currency,
                BaseAmount = BaseAmount,
                BaseCurrency = BaseCurrency,
            },
            ChangedAt = ChangedAt,
            Backfill = backfill,
            PartitionKey = PaymentId,
        };
    }
}
