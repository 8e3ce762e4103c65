using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Features.Payments;
using Ecom.Fraud.Features;
using Ecom.Fraud.Payments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Labels;

/// <summary>Counts labels as events of their payments' entities, from the time at which they became known.</summary>
/// <remarks>
/// A label counts only if it differs from the previous one: a dispute that repeats an analyst's label adds nothing, and
/// a fraud label that is corrected is reversed. After a crash between updating Redis and recording that, the same ids
/// are applied again.
/// </remarks>
internal sealed class LabelFeatureWriter(NpgsqlDataSource database, OnlineFeatures online)
{
    // The uncounted labels, each with a summary of its payment's other labels.
    private const string Uncounted = """
        select labels.position, labels.payment_id, labels.fraud, labels.known_at, earlier, before,
               before_at, coalesce(labels.known_at < newest_at, false) as is_outdated
        from labels
        cross join lateral (
            select (count(*) filter (where other.counted))::int as earlier,
                   max(other.known_at) filter (
                       where other.position < labels.position and other.source <> 'maturity') as newest_at
            from labels other
            where other.payment_id = labels.payment_id) as counts
        left join lateral (
            select other.fraud as before, other.known_at as before_at
            from labels other
            where other.payment_id = labels.payment_id and other.counted
            order by other.position desc
            limit 1) as last on true
        where counted is null and position > @after and exists (
            select from decisions where decisions.payment_id = labels.payment_id)
        order by position
        limit @limit
        """;

    // A label can name its payment by another system's id, or by its order.
    private static readonly string _attach = $"""
        with found as materialized (
            select position, payment_id, {LabelStore.FindPayment("l.payment_id", "l.dispute_order_id")} as id
            from labels l where counted is null and position > @after)
        update labels set payment_id = (select id from found where found.position = labels.position)
        where position = any(array(select position from found where id <> payment_id))
        """;

    /// <summary>Counts the uncounted labels whose payments have arrived, oldest first.</summary>
    /// <param name="after">Only labels after this position are considered. Use 0 for all.</param>
    /// <param name="limit">The maximum number of labels.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <returns>The number of labels processed.</returns>
    public async Task<int> CountAsync(long after, int limit, CancellationToken cancellation)
    {
        const string First = "select min(position) from labels where counted is null and position > @after";

        await using var connection = await database.OpenConnectionAsync(cancellation);
        if (await connection.ExecuteScalarAsync<long?>(First, new { after }, cancellation) is null)
        {
            return 0;
        }

        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await LockStore.ShareErasureAsync(connection, cancellation);
        await connection.ExecuteAsync(_attach, new { after }, cancellation);
        var rows = await connection.QueryAsync<LabelRow>(Uncounted, new { after, limit }, cancellation);
        if (rows.Count == 0)
        {
            return 0;
        }

        var changes = SelectChanges(rows);
        var payments = await PaymentReader.ReadRowsAsync(
            connection, [.. changes.Select(row => row.PaymentId).Distinct()], cancellation);
        var counted = ToMessages(payments.Select(PaymentVector.ToCounted), changes);
        await using var batch = new NpgsqlBatch(connection);
        RecentChangeStore.Record(batch, counted);
        if (batch.BatchCommands.Count > 0)
        {
            await batch.ExecuteNonQueryAsync(cancellation);
        }

        await online.ApplyAsync(FraudFeatures.Set.Fold(counted), cancellation);
        await MarkCountedAsync(connection, rows, changes, cancellation);
        await transaction.CommitAsync(cancellation);
        Telemetry.LabelsCounted.Add(changes.Length);
        return rows.Count;
    }

    /// <summary>Returns the position of the latest label, or 0 if there is none.</summary>
    public async Task<long> ReadNewestAsync(CancellationToken cancellation)
    {
        return await database.ExecuteScalarAsync<long>(
            "select coalesce(max(position), 0) from labels", null, cancellation);
    }

    /// <summary>Returns the feature deltas of the payments' counted labels, for a rebuild.</summary>
    public static async Task<IReadOnlyList<EntityDelta>> GetDeltasAsync(
        NpgsqlConnection connection, IReadOnlyList<ShopEvent> payments, CancellationToken cancellation)
    {
        const string Sql = """
            select position, payment_id, fraud, known_at, 0 as earlier
            from labels
            where payment_id = any(@ids) and counted
            order by position
            """;

        var rows = await connection.QueryAsync<LabelRow>(
            Sql, new { ids = payments.Select(payment => payment.Reference).ToArray() }, cancellation);
        return FraudFeatures.Set.Fold(ToMessages(payments, SelectChanges(rows)));
    }

    private static Task MarkCountedAsync(
        NpgsqlConnection connection, List<LabelRow> rows, LabelRow[] counted, CancellationToken cancellation)
    {
        const string Sql = """
            update labels set counted = position = any(@counted) where position = any(@positions)
            """;

        return connection.ExecuteAsync(
            Sql,
            new
            {
                positions = rows.Select(row => row.Position).ToArray(),
                counted = counted.Select(row => row.Position).ToArray(),
            },
            cancellation);
    }

    /// <summary>
    /// Returns the labels that differ from the previous label of the same payment, in order of arrival.
    /// </summary>
    private static LabelRow[] SelectChanges(IEnumerable<LabelRow> rows)
    {
        var last = new Dictionary<string, LabelRow>(StringComparer.Ordinal);
        var changes = new List<LabelRow>();
        foreach (var row in rows)
        {
            var next = last.TryGetValue(row.PaymentId, out var before)
                ? row with { Earlier = before.Earlier + 1, Before = before.Fraud, BeforeAt = before.KnownAt }
                : row;
            if (next.Before != next.Fraud && !next.IsOutdated)
            {
                changes.Add(next);
                last[row.PaymentId] = next;
            }
        }

        return [.. changes];
    }

    /// <summary>Returns the events of each label, keyed by the id of its first event.</summary>
    private static KeyValuePair<Guid, IReadOnlyList<ShopEvent>>[] ToMessages(
        IEnumerable<ShopEvent> payments, IEnumerable<LabelRow> labels)
    {
        var events = payments.ToDictionary(payment => payment.Reference!);
        return
        [
            .. labels.Select(label => ToEvents(events[label.PaymentId], label))
                .Select(fact => KeyValuePair.Create(fact[0].Id, fact)),
        ];
    }

    // The first two labels always differ, so their ids are derived from their value.
    private static IReadOnlyList<ShopEvent> ToEvents(ShopEvent payment, LabelRow label)
    {
        var fact = PaymentVector.ToLabelEvent(payment, label.Fraud, label.KnownAt);
        fact = label.Earlier < 2 ? fact : fact with { Id = PaymentIds.LabelAgain(label.PaymentId, label.Earlier) };
        return label is { Fraud: false, Before: true, BeforeAt: { } at }
            ? [fact, PaymentVector.ToLabelEvent(payment, fraud: true, at) with { TakesBack = true }]
            : [fact];
    }
}

/// <summary>A stored label, with the previous label of the same payment.</summary>
internal sealed record LabelRow
{
    public required long Position { get; init; }

    public required string PaymentId { get; init; }

    public required bool Fraud { get; init; }

    public required DateTimeOffset KnownAt { get; init; }

    /// <summary>The number of the payment's labels that were counted before.</summary>
    public required int Earlier { get; init; }

    /// <summary>The value of the previous counted label, or null if there is none.</summary>
    public bool? Before { get; init; }

    public DateTimeOffset? BeforeAt { get; init; }

    /// <summary>
    /// Whether a newer label arrived before this one, as happens with a late file. Maturity labels are not considered.
    /// </summary>
    public bool IsOutdated { get; init; }
}
