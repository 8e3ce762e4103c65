using Ecom.Fraud.Clearances;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Payments;
using Ecom.Storage.Audit;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Labels;

/// <summary>A label that has not been stored yet.</summary>
internal sealed record NewLabel(
    Guid LabelId, string PaymentId, bool Fraud, string Source, string? Reason, DateTimeOffset KnownAt)
{
    /// <summary>Whether the label is part of a history import.</summary>
    public bool Backfill { get; init; }

    public Dispute? Dispute { get; init; }

    /// <summary>The order that finds the payment if its id does not.</summary>
    public string? OrderId { get; init; }

    /// <summary>Whether the payment's alert must be raised, updated or resolved.</summary>
    public bool AlertDue { get; init; }
}

/// <summary>A label that says whether a payment turned out to be fraudulent.</summary>
internal sealed record Label
{
    /// <summary>The position in the order of arrival. It is the paging cursor.</summary>
    public required long Position { get; init; }

    public required string PaymentId { get; init; }

    public required bool Fraud { get; init; }

    /// <summary>The source of the label: dispute, analyst, or maturity (old enough and not disputed).</summary>
    public required string Source { get; init; }

    public required string? Reason { get; init; }

    /// <summary>For a dispute: fraud or other.</summary>
    public string? Category { get; init; }

    /// <summary>For a dispute: warning, inquiry, open, won, lost, closed or refunded.</summary>
    public string? Status { get; init; }

    /// <summary>The time from which the label is considered known.</summary>
    public required DateTimeOffset KnownAt { get; init; }
}

/// <summary>Stores labels, deduplicated by label id.</summary>
internal sealed class LabelStore(NpgsqlDataSource database, ErasedIds erased, TimeProvider clock)
{
    /// <summary>
    /// The SQL ordering of a payment's labels, with the effective one first. An explicit label takes precedence over a
    /// maturity label, however late it arrived.
    /// </summary>
    public const string Newest = "source = 'maturity', known_at desc, position desc";

    // A position works as a cursor only if no lower position is committed later, so readers wait for writers.
    private const string WriterLock = "select pg_advisory_xact_lock_shared(hashtext('fraud labels'))";
    private const string ReaderLock = "select pg_advisory_xact_lock(hashtext('fraud labels'))";

    private static readonly TimeSpan _settling = TimeSpan.FromHours(1);

    /// <summary>Returns the SQL for the payment with an id, or else the one that paid for an order.</summary>
    public static string FindPayment(string id, string order) => $"""
        coalesce({PaymentIdStore.Resolve(id)}, (
            select payment_id from decisions where order_id = {order} and not {DecisionRow.NeverPaid}
            order by succeeded is true desc, amount desc, attempted_at desc limit 1))
        """;

    /// <summary>Stores a label that a client provided, deduplicated by its id.</summary>
    public async Task RecordAsync(NewLabel label, CancellationToken cancellation)
    {
        const string Current = $"select fraud from labels where payment_id = @PaymentId order by {Newest} limit 1";

        await using var connection = await database.OpenTransactionAsync(cancellation);
        var before = await connection.ExecuteScalarAsync<bool?>(Current, new { label.PaymentId }, cancellation);
        if (await InsertAsync(connection, label, clock.GetUtcNow(), cancellation) > 0)
        {
            await connection.AuditAsync(
                $"payment:{label.PaymentId}", new { Fraud = before }, new { label.Fraud }, cancellation);
        }

        await connection.CommitAsync(cancellation);
    }

    /// <summary>Returns the time at which a payment was attempted, or null if the payment is unknown.</summary>
    public async Task<DateTimeOffset?> FindAttemptAsync(string paymentId, CancellationToken cancellation)
    {
        return await database.ExecuteScalarAsync<DateTime?>(
            "select attempted_at from decisions where payment_id = @paymentId", new { paymentId }, cancellation);
    }

    /// <summary>Stores a label in the open transaction. Returns 0 for a repeat or an erased payment.</summary>
    public async Task<int> InsertAsync(
        NpgsqlConnection connection, NewLabel label, DateTimeOffset now, CancellationToken cancellation)
    {
        const string Sql = $"""
            {WriterLock};
            insert into labels (
                label_id, payment_id, fraud, source, reason, known_at, received_at, backfill,
                dispute_id, category, status, dispute_order_id, alert_due)
            values (
                @LabelId, @PaymentId, @Fraud, @Source, @Reason, @KnownAt, @ReceivedAt, @Backfill,
                @DisputeId, @Category, @Status, @OrderId, @AlertDue)
            on conflict (label_id) do nothing
            """;

        await LockStore.ShareErasureAsync(connection, cancellation);
        if (!(await erased.FindAsync(connection, [PaymentIds.Erased(label.PaymentId)], cancellation)).IsEmpty)
        {
            Telemetry.ErasedEvents.Add(1);
            return 0;
        }

        var inserted = await connection.ExecuteAsync(
            Sql,
            new
            {
                label.LabelId,
                label.PaymentId,
                label.Fraud,
                label.Source,
                label.Reason,
                label.Backfill,
                label.Dispute?.DisputeId,
                label.Dispute?.Category,
                label.Dispute?.Status,
                label.OrderId,
                label.AlertDue,
                KnownAt = label.KnownAt.UtcDateTime,
                ReceivedAt = now.UtcDateTime,
            },
            cancellation);
        if (inserted > 0 && label.Fraud)
        {
            await ClearanceStore.EndForFraudAsync(connection, [label.PaymentId], now, cancellation);
        }

        return inserted;
    }

    /// <summary>Labels every payment of the alerts with an analyst's conclusion.</summary>
    public static Task LabelAlertsAsync(
        NpgsqlConnection connection,
        Guid[] alertIds,
        bool fraud,
        string? note,
        DateTimeOffset now,
        CancellationToken cancellation)
    {
        const string Sql = $"""
            {WriterLock};
            insert into labels (label_id, payment_id, fraud, source, reason, known_at, received_at)
            select gen_random_uuid(), payment_id, @fraud, 'analyst', @note, @now, @now
            from alert_payments
            where alert_id = any(@alertIds)
            order by payment_id
            """;

        return connection.ExecuteAsync(Sql, new { alertIds, fraud, note, now = now.UtcDateTime }, cancellation);
    }

    /// <summary>
    /// Labels payments as genuine, from the end of the maturity period, if they still have no label. Recently assessed
    /// payments, such as imported ones, are skipped because their disputes may still be in flight. Payments that were
    /// never paid cannot be disputed and stay unlabelled.
    /// </summary>
    /// <returns>The number of payments processed.</returns>
    public async Task<int> MatureAsync(TimeSpan maturity, int limit, CancellationToken cancellation)
    {
        // Uses a count, because PostgreSQL may scan all labels for "not exists".
        const string Due = $"""
            select payment_id, attempted_at, not {DecisionRow.NeverPaid} and 0 = (
                select count(*) from labels where labels.payment_id = decisions.payment_id) as is_genuine
            from decisions
            where not matured and attempted_at < @before and decided_at < @settled
            order by attempted_at
            limit @limit
            for update skip locked
            """;
        const string Sql = $"""
            {WriterLock};
            insert into labels (label_id, payment_id, fraud, source, known_at, received_at)
            select label_id, payment_id, false, 'maturity', known_at, @now
            from unnest(@labels, @payments, @knownAt) as due (label_id, payment_id, known_at)
            on conflict (label_id) do nothing;
            update decisions set matured = true where payment_id = any(@all);
            """;

        var now = clock.GetUtcNow().UtcDateTime;
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await LockStore.ShareErasureAsync(connection, cancellation);
        var due = await connection.QueryAsync<(string PaymentId, DateTime AttemptedAt, bool IsGenuine)>(
            Due, new { before = now - maturity, settled = now - _settling, limit }, cancellation);
        var genuine = due.Where(payment => payment.IsGenuine).ToArray();
        await connection.ExecuteAsync(
            Sql,
            new
            {
                labels = genuine.Select(payment => PaymentIds.Matured(payment.PaymentId)).ToArray(),
                payments = genuine.Select(payment => payment.PaymentId).ToArray(),
                knownAt = genuine.Select(payment => payment.AttemptedAt + maturity).ToArray(),
                all = due.Select(payment => payment.PaymentId).ToArray(),
                now,
            },
            cancellation);
        await connection.CommitAsync(cancellation);
        return due.Count;
    }

    /// <summary>Returns the labels after a position, in order of arrival.</summary>
    public async Task<IReadOnlyList<Label>> ListAsync(long after, int limit, CancellationToken cancellation)
    {
        const string Sql = """
            select position, payment_id, fraud, source, reason, category, status, known_at
            from labels
            where position > @after
            order by position
            limit @limit
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await connection.ExecuteAsync(ReaderLock, null, cancellation);
        return await connection.QueryAsync<Label>(Sql, new { after, limit }, cancellation);
    }
}
