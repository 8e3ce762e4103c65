using System.Diagnostics;
using System.Text.Json;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Cases;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rings;
using Ecom.Fraud.Rules;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Screening;

/// <summary>
/// Raises an alert for a decision, or adds it to an open alert, in the transaction that stores it.
/// </summary>
/// <remarks>
/// Flagged payments are serialized here across replicas, so the second of two concurrent payments finds the first one's
/// alert and case.
/// </remarks>
internal sealed class AlertWriter(
    Outbox outbox, CaseLinkStore links, CurrentRules rules, CounterCache counters, IOptions<FraudOptions> options)
{
    // Adds one payment to an open alert.
    private const string JoinOpen = $"""
        update alerts
        set severity = @severity, decision = @hardest, score = @score, occurrences = @occurrences,
            base_amount = @amount, version = version + 1, last_at = greatest(@LastAt, @at),
            reason_codes = array(select distinct unnest(@codes)), dedup_base = @DedupBase,
            expected_loss = @loss, risk = @risk, top_reason = coalesce(@reason, top_reason),
            ring_id = coalesce(@ringId, ring_id), ring_customers = coalesce(@ringCustomers, ring_customers)
        where alert_id = @AlertId
        returning {AlertRow.Columns}
        """;

    private readonly AlertOptions _options = options.Value.Alerts;
    private readonly RingOptions _rings = options.Value.Rings;

    /// <summary>Returns the message that publishes a decision.</summary>
    /// <param name="decision">The decision.</param>
    /// <param name="traceParent">The trace in which to publish it, or null for no trace.</param>
    public static OutboxMessage Scored(Decision decision, string? traceParent) =>
        new(PaymentIds.Scored(decision.PaymentId), ToScored(decision), traceParent);

    /// <summary>Returns whether a payment was declined and is no part of an attack, so nobody need decide it.</summary>
    public async Task<bool> IsLoneDeclineAsync(
        NpgsqlConnection connection, PendingPayment pending, Decision decision, CancellationToken cancellation)
    {
        if (!decision.IsDeclined || GetCounterLinks(decision) is not []
            || Campaign.Find(pending.Ring, _rings) is not null)
        {
            return false;
        }

        var payment = pending.Payment;
        var own = CaseLinks.From(payment, decision.Reasons, _options.Entities);
        return !own.IsAboutManyBuyers && !await CaseLinkStore.HasCompanyAsync(connection, payment, own, cancellation);
    }

    /// <summary>Raises or joins an alert for a review or block decision, in the current trace.</summary>
    /// <param name="connection">The connection with the transaction that stores the decision.</param>
    /// <param name="payment">The payment.</param>
    /// <param name="decision">The decision on the payment.</param>
    /// <param name="ring">The payment's changes to the rings, or null if it has no links.</param>
    /// <param name="cancellation">Cancels the write.</param>
    /// <returns>The id of the alert that contains the payment.</returns>
    public async Task<Guid> RaiseAsync(
        NpgsqlConnection connection,
        PaymentAttempted payment,
        Decision decision,
        RingPlan? ring,
        CancellationToken cancellation)
    {
        var campaign = Campaign.Find(ring, _rings);
        var suspicion = new FlaggedPayment
        {
            Payment = payment,
            Decision = decision,
            Campaign = campaign,
            DedupBase = campaign is { RingId: var id }
                ? AlertKey.ForRing(id)
                : AlertKey.GetBase(payment, decision.Reasons, _options.Entities),
            Ring = ring,
            TraceParent = Activity.Current is { Recorded: true } current ? current.Id : null,
        };
        await connection.ExecuteAsync(
            "select pg_advisory_xact_lock(@key)", new { key = LockStore.GetKey("alerts") }, cancellation);
        var linked = await links.FindAsync(connection, suspicion, GetCounterLinks(decision), cancellation);
        suspicion = linked.Surge is { } code ? suspicion with { DedupBase = AlertKey.ForSurge(code) } : suspicion;
        if (linked.IsSpecific && AlertKey.IsBroad(suspicion.DedupBase))
        {
            var key = AlertKey.GetBase(payment, decision.Reasons, _options.Entities, isSpecific: true);
            suspicion = suspicion with { DedupBase = key };
        }

        var (caseId, movable, merges) = await CaseWriter.ConsolidateAsync(connection, suspicion, linked, cancellation);
        var open = movable.Length == 0 ? await FindOpenAsync(connection, suspicion, cancellation) : null;
        var (notifications, caseEvents) = open is not null
            ? ([await JoinAsync(connection, open.Open, suspicion, cancellation), .. open.Merged], open.Cases)
            : await RaiseNewAsync(connection, suspicion, linked, caseId, movable, cancellation);
        var alertId = notifications[0].Event.AlertId!.Value;
        await AddPaymentAsync(connection, alertId, suspicion, cancellation);
        await CaseLinkStore.AddAsync(connection, suspicion, linked.Links, cancellation);
        await EventLogStore.AddAsync(
            connection, [.. notifications.Select(one => one.Event), .. merges, .. caseEvents], cancellation);
        await outbox.AddAsync(
            connection, [.. notifications.Select(one => one.Message), HoldSignal.Create()], cancellation);
        return alertId;
    }

    /// <summary>
    /// Moves the alerts of merged rings to the surviving ring. No case may be locked after this call.
    /// </summary>
    public static Task MoveRingAlertsAsync(
        NpgsqlConnection connection, RingPlan? ring, CancellationToken cancellation)
    {
        const string Sql = """
            update alerts
            set ring_id = @ringId, dedup_base = case when dedup_base like 'ring:%' then @key else dedup_base end
            where alert_id in (
                select alert_id from alerts where ring_id = any(@absorbed) order by position for update)
            """;

        return ring is { RingId: { } ringId, Absorbed: { Count: > 0 } absorbed }
            ? connection.ExecuteAsync(
                Sql, new { ringId, key = AlertKey.ForRing(ringId), absorbed = absorbed.ToArray() }, cancellation)
            : Task.CompletedTask;
    }

    private static PaymentScored ToScored(Decision decision) => new()
    {
        PaymentId = decision.PaymentId,
        Decision = decision.Action,
        Score = decision.Score,
        Reasons = decision.Reasons,
        DecidedBy = decision.DecidedBy,
        ScoredAt = decision.DecidedAt,
        ModelVersion = decision.Prediction?.Version,
        Fallback = decision.Fallback,
        Risk = decision.Risk,
        StepUp = decision.StepUp,
    };

    // A rule with one of the shop's counters is about the value that it counts per, such as a coupon.
    private CaseLink[] GetCounterLinks(Decision decision)
    {
        var features = rules.Snapshot.Active.GetFeatures(
            [.. decision.Reasons.Where((reason, index) => index == 0 || AlertKey.IsStrong(reason))]);
        var payment = new CountedPayment(decision.PaymentId, default, decision.CustomerId, 0, null, decision.Texts);
        return
        [
            .. from per in counters.Current.Counters.Where(one => features.Contains(one.Feature))
                   .Select(one => one.Per).Distinct()
               let value = payment.Find(per)
               where value is not null
               select new CaseLink(per, $"{LockStore.GetKey(value):x}", IsCause: true),
        ];
    }

    private async Task<MergedAlerts?> FindOpenAsync(
        NpgsqlConnection connection, FlaggedPayment suspicion, CancellationToken cancellation)
    {
        if (suspicion.Campaign is not null)
        {
            return await CampaignAlertWriter.MergeAsync(
                connection, suspicion, RingOptions.CampaignWindow, cancellation);
        }

        var at = suspicion.Payment.AttemptedAt;
        return await FindOpenAsync(connection, suspicion.DedupBase, at, cancellation) is { } open
            ? new MergedAlerts(open, [], [])
            : null;
    }

    // If several match, use the one whose window starts closest, because a payment may arrive late.
    private async Task<AlertRow?> FindOpenAsync(
        NpgsqlConnection connection, string dedupBase, DateTimeOffset at, CancellationToken cancellation)
    {
        const string Sql = $"""
            select {AlertRow.Columns} from alerts
            where dedup_base = @dedupBase and state = 'open' and window_start > @from and window_start < @to
                and occurrences < @MaxPayments
                and not (@isBroad and (select is_specific from cases where case_id = alerts.case_id) is true)
            order by abs(extract(epoch from window_start - @at))
            limit 1
            for update
            """;

        var window = AlertKey.IsSharedEntity(dedupBase) ? RingOptions.CampaignWindow : _options.DedupWindow;
        return await connection.QuerySingleOrDefaultAsync<AlertRow>(
            Sql,
            new
            {
                dedupBase,
                isBroad = AlertKey.IsBroad(dedupBase),
                at = at.UtcDateTime,
                AlertRow.MaxPayments,
                from = (at - window).UtcDateTime,
                to = (at + window).UtcDateTime,
            },
            cancellation);
    }

    private async Task<(AlertNotification[] Alerts, IReadOnlyList<NewEvent> Cases)> RaiseNewAsync(
        NpgsqlConnection connection,
        FlaggedPayment suspicion,
        LinkedCases linked,
        Guid? existingCase,
        Guid[] movable,
        CancellationToken cancellation)
    {
        var alert = suspicion.ToAlert(_options);
        await LockEventsAsync(connection, suspicion, cancellation);
        var (caseId, caseEvent) = existingCase is { } id
            ? await CaseWriter.JoinAsync(connection, id, alert.AlertId, suspicion, cancellation)
            : await CaseWriter.OpenAsync(connection, alert.AlertId, suspicion, linked, cancellation);
        alert = alert with { CaseId = caseId };
        var notification = AlertNotification.From(alert, suspicion.TraceParent);
        await InsertAsync(connection, alert, suspicion, notification.Event.Body, cancellation);
        var merges = await CaseWriter.MoveAsync(connection, caseId, movable, alert.RaisedAt, cancellation);
        return ([notification], [caseEvent, .. merges]);
    }

    private async Task<AlertNotification> JoinAsync(
        NpgsqlConnection connection, AlertRow open, FlaggedPayment suspicion, CancellationToken cancellation)
    {
        var (payment, decision) = (suspicion.Payment, suspicion.Decision);
        var known = Enum.Parse<FraudDecision>(open.Decision);
        var strictest = decision.Action > known ? decision.Action : known;
        var score = Math.Max(open.Score, decision.Score);
        var (occurrences, amount) = (open.Occurrences + 1, open.BaseAmount + payment.Amount.BaseAmount);
        var level = Severity.Compute(strictest, score, occurrences, amount, open.BaseCurrency, _options);
        var isEscalated = level > open.SeverityLevel;
        var now = await connection.QuerySingleAsync<AlertRow>(
            JoinOpen,
            new
            {
                open.AlertId,
                severity = (short)(isEscalated ? level : open.SeverityLevel),
                hardest = strictest.ToString(),
                score,
                occurrences,
                amount,
                reason = decision.Score >= open.Score && suspicion.Reasons is [var first, ..] ? first.Text : null,
                loss = open.ExpectedLoss + decision.ExpectedLoss,
                risk = open.ReadRisk()?.ExpectedLoss > decision.Risk?.ExpectedLoss
                    ? open.Risk
                    : JsonSerializer.Serialize(decision.Risk),
                LastAt = open.LastAt.UtcDateTime,
                at = payment.AttemptedAt.UtcDateTime,
                codes = suspicion.Reasons.Select(one => one.Code).Concat(open.ReasonCodes).ToArray(),
                suspicion.DedupBase,
                ringId = suspicion.Campaign?.RingId,
                ringCustomers = suspicion.Campaign?.Customers.Count,
            },
            cancellation);
        await LockEventsAsync(connection, suspicion, cancellation);
        var change = isEscalated ? AlertChange.Escalated : AlertChange.Occurred;
        return AlertNotification.From(now.ToUpdate(change, decision.DecidedAt) with
        {
            PaymentId = decision.PaymentId,
            OrderId = decision.OrderId,
            Risk = decision.Risk,
            Reasons = suspicion.Reasons,
        });
    }

    private static async Task LockEventsAsync(
        NpgsqlConnection connection, FlaggedPayment suspicion, CancellationToken cancellation)
    {
        await MoveRingAlertsAsync(connection, suspicion.Ring, cancellation);

        await EventLogStore.LockAsync(connection, cancellation);
    }

    private static Task InsertAsync(
        NpgsqlConnection connection,
        FraudAlertRaised alert,
        FlaggedPayment suspicion,
        string body,
        CancellationToken cancellation)
    {
        const string Sql = """
            insert into alerts (
                alert_id, payment_id, body, raised_at, dedup_base, window_start, last_at, severity, decision, score,
                base_amount, base_currency, reason_codes, customer_id, device_id, card_hash, case_id,
                ring_id, ring_customers, expected_loss, risk)
            values (
                @AlertId, @PaymentId, @body, @RaisedAt, @DedupBase, @OccurredAt, @OccurredAt, @Severity, @Decision,
                @Score, @BaseAmount, @BaseCurrency, @Codes, @CustomerId, @DeviceId, @CardHash,
                @CaseId, @RingId, @RingCustomers, @ExpectedLoss, @risk)
            """;

        return connection.ExecuteAsync(
            Sql,
            new
            {
                alert.AlertId,
                alert.PaymentId,
                body,
                RaisedAt = alert.RaisedAt.UtcDateTime,
                suspicion.DedupBase,
                OccurredAt = alert.OccurredAt!.Value.UtcDateTime,
                Severity = (short)alert.Severity!.Value,
                Decision = alert.Decision.ToString(),
                alert.Score,
                alert.AmountAtRisk!.BaseAmount,
                alert.AmountAtRisk.BaseCurrency,
                Codes = alert.Reasons.Select(reason => reason.Code).ToArray(),
                alert.CustomerId,
                alert.Entities!.DeviceId,
                alert.Entities.CardHash,
                alert.CaseId,
                alert.RingId,
                alert.RingCustomers,
                suspicion.Decision.ExpectedLoss,
                risk = JsonSerializer.Serialize(alert.Risk),
            },
            cancellation);
    }

    private static Task AddPaymentAsync(
        NpgsqlConnection connection, Guid alertId, FlaggedPayment suspicion, CancellationToken cancellation)
    {
        const string Sql = """
            insert into alert_payments (payment_id, alert_id, base_amount, occurred_at, expected_loss)
            values (@PaymentId, @alertId, @BaseAmount, @at, @ExpectedLoss)
            """;

        var (payment, at) = (suspicion.Payment, suspicion.Payment.AttemptedAt.UtcDateTime);
        return connection.ExecuteAsync(
            Sql,
            new { payment.PaymentId, alertId, payment.Amount.BaseAmount, at, suspicion.Decision.ExpectedLoss },
            cancellation);
    }
}
