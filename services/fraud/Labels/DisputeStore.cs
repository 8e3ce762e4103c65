using Ecom.Contracts.Payments;
using Ecom.Fraud.Payments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Labels;

/// <summary>Stores each state of a dispute as a label, and reads the newest states.</summary>
internal sealed class DisputeStore(NpgsqlDataSource database, LabelStore labels, TimeProvider clock)
{
    public const string Columns = "position, payment_id, dispute_id, category, status, reason, known_at";

    private const string Current = $"select {Columns} from labels where source = 'dispute' and not superseded";

    private const string OfAlerts = """
        payment_id = any(array(
            select p.payment_id from alerts join alert_payments p using (alert_id)
            where alert_id = @alertOrCase or case_id = @alertOrCase))
        """;

    // Whether the team has confirmed a fraud, whether the payment counts as one, and the time of its newest label.
    private const string Known = $"""
        select (array_agg(fraud order by {LabelStore.Newest}) filter (where source = 'analyst'))[1] is true,
            (array_agg(fraud order by {LabelStore.Newest}))[1] is true,
            max(known_at) filter (where source = 'dispute' or (source = 'analyst' and not @Backfill))
        from labels where payment_id = @paymentId
        """;

    /// <summary>Records a dispute, unless a later state of it is known. Its payment may arrive later.</summary>
    public async Task RecordAsync(PaymentDisputed message, CancellationToken cancellation)
    {
        const string Lock = "select pg_advisory_xact_lock(hashtext('fraud disputes'))";
        const string Supersede = "update labels set superseded = true where position = any(@positions)";

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await LockStore.ShareErasureAsync(connection, cancellation);
        await connection.ExecuteAsync(Lock, null, cancellation);
        var paymentId = await connection.ExecuteScalarAsync<string>(
            $"select {LabelStore.FindPayment("@PaymentId", "@OrderId")}",
            new { message.PaymentId, message.OrderId },
            cancellation) ?? message.PaymentId;
        var dispute = Dispute.From(message);
        var all = await connection.QueryAsync<Dispute>(
            $"{Current} and payment_id in (@paymentId, @sentId)",
            new { paymentId, sentId = message.PaymentId },
            cancellation);
        var earlier = all.FindAll(dispute.IsSameAs);
        if (earlier.Exists(one => one.Follows(dispute)))
        {
            return;
        }

        // An update need not repeat what the dispute is about.
        if (message is { Category: null, Reason: null } && earlier is [var same, ..])
        {
            dispute = dispute with { Category = same.Category, Reason = same.Reason };
        }

        // The newest label decides, so a chargeback that is reported late must not hide behind a verdict.
        var (isConfirmed, wasFraud, newestAt) = await connection.QuerySingleAsync<(bool, bool, DateTime?)>(
            Known, new { paymentId, message.Backfill }, cancellation);
        var knownAt = newestAt > dispute.KnownAt ? newestAt.Value : dispute.KnownAt;
        var isFraud = isConfirmed || all.Except(earlier).Append(dispute).Any(one => one.ClaimsFraud);
        var isNews = !wasFraud
            || !earlier.Exists(one => one.ClaimsFraud && (one.Status is "open" || one.Status == dispute.Status));
        var warnsTeam = isNews && !message.Backfill && dispute is { ClaimsFraud: true, Status: not "refunded" };
        var clearsFraud = dispute.Category == "fraud" && !isFraud;
        var label = new NewLabel(message.EventId, paymentId, isFraud, "dispute", dispute.Reason, knownAt)
        {
            Backfill = message.Backfill,
            Dispute = dispute,
            OrderId = message.OrderId,
            AlertDue = warnsTeam || clearsFraud,
        };
        if (await labels.InsertAsync(connection, label, clock.GetUtcNow(), cancellation) > 0)
        {
            var positions = earlier.Select(one => one.Position).ToArray();
            await connection.ExecuteAsync(Supersede, new { positions }, cancellation);
        }

        await connection.CommitAsync(cancellation);
    }

    public Task<List<Dispute>> ListAsync(string paymentId, CancellationToken cancellation) =>
        database.QueryAsync<Dispute>(
            $"{Current} and payment_id in (@paymentId, {PaymentIdStore.Resolve("@paymentId")}) order by known_at",
            new { paymentId },
            cancellation);

    public Task<List<Dispute>> ListAsync(Guid alertOrCase, CancellationToken cancellation) =>
        database.QueryAsync<Dispute>($"{Current} and {OfAlerts} order by known_at", new { alertOrCase }, cancellation);

    /// <summary>Returns why an alert or case cannot simply be closed as genuine, or null if it can.</summary>
    public static async Task<string?> FindObjectionAsync(
        NpgsqlConnection connection, Guid alertOrCase, CancellationToken cancellation) =>
        (await connection.QueryAsync<Dispute>($"{Current} and {OfAlerts}", new { alertOrCase }, cancellation))
            .Find(one => one.ClaimsFraud)?.DescribeObjection();
}
