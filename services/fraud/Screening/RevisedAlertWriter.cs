using System.Text.Json;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Cases;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rings;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Screening;

/// <summary>Raises, updates, resolves or reopens the alert of a payment whose decision is being revised.</summary>
/// <remarks>
/// A resolved alert gets an ordinary outcome, so that every consumer releases its orders. It labels no payment and
/// clears no customer, because nobody has reviewed it.
/// </remarks>
internal sealed class RevisedAlertWriter(
    AlertWriter alerts, CaseStore cases, RingStore rings, Outbox outbox, IOptions<FraudOptions> options)
{
    /// <summary>
    /// A SQL condition for the alert @AlertId: a payment besides @PaymentId counts as fraud, or is flagged and has not
    /// won a dispute for fraud.
    /// </summary>
    public const string HasOtherSuspects = $"""
        exists (
            select from alert_payments p
            cross join lateral (
                select (array_agg(fraud order by {LabelStore.Newest}))[1] as is_fraud,
                    bool_or(category = 'fraud' and status in ('won', 'closed') and not superseded) as has_won
                from labels where payment_id = p.payment_id) as known
            where p.alert_id = @AlertId and p.payment_id <> @PaymentId
                and (is_fraud or has_won is not true
                    and (select decision <> 'Allow' from decisions d where d.payment_id = p.payment_id)))
        """;

    private const string By = Outcome.ByBank;

    /// <returns>The decision with its alert, or null if the team's work takes precedence over it.</returns>
    public async Task<Decision?> TryUpdateAsync(
        NpgsqlConnection connection, PendingPayment pending, Decision revised, CancellationToken cancellation)
    {
        const string Label = $"""
            select (select fraud from labels where payment_id = @PaymentId order by {LabelStore.Newest} limit 1),
                {Planner.UsualPlans}
            """;

        var isFraud = await connection.ExecuteScalarAsync<bool?>(Label, new { revised.PaymentId }, cancellation);
        var needsAlert = revised.NeedsAlert
            && !await alerts.IsLoneDeclineAsync(connection, pending, revised, cancellation);
        var isMilder = revised.Action < pending.Decision!.Action || !needsAlert;
        if (isFraud == true && isMilder)
        {
            return null;
        }

        if (revised.AlertId is null)
        {
            return needsAlert
                ? revised with { AlertId = await RaiseAsync(connection, pending, revised, cancellation) }
                : revised;
        }

        var (alert, isTaken) = await LockAsync(connection, revised.PaymentId, revised.Revisions[^1].At, cancellation);
        if ((alert.State != AlertState.Open && alert.ClosedBy != By) || (isMilder && isTaken))
        {
            return null;
        }

        await UpdatePaymentAsync(connection, alert, revised, cancellation);
        var update = await UpdateAsync(connection, alert, revised, needsAlert, cancellation);
        await PublishAsync(connection, update, cancellation);
        return revised with { AlertId = alert.AlertId };
    }

    /// <summary>Updates what a payment adds to the expected loss of its alert.</summary>
    public static async Task UpdateLossAsync(
        NpgsqlConnection connection, Decision revised, CancellationToken cancellation)
    {
        const string Sql = """
            update alerts
            set expected_loss = expected_loss + coalesce(
                @ExpectedLoss - (select expected_loss from alert_payments where payment_id = @PaymentId), 0)
            where alert_id = @AlertId;
            update alert_payments set expected_loss = @ExpectedLoss where payment_id = @PaymentId;
            """;

        var (alert, _) = await LockAsync(connection, revised.PaymentId, revised.Revisions[^1].At, cancellation);
        await connection.ExecuteAsync(
            Sql, new { alert.AlertId, revised.PaymentId, revised.ExpectedLoss }, cancellation);
    }

    private async Task<Guid?> RaiseAsync(
        NpgsqlConnection connection, PendingPayment pending, Decision revised, CancellationToken cancellation)
    {
        var now = revised.Revisions[^1].At;
        if (pending.Payment.Backfill || now - revised.AttemptedAt > options.Value.LateAfter)
        {
            return null;
        }

        // The payment joined its ring when it first arrived. A repeat changes no ring.
        var ring = pending.Ring is { RingId: not null } plan && plan.Payment.Customer == revised.CustomerId
            && await rings.LockAsync(connection, plan, cancellation) is { Changes: false } locked ? locked : null;
        await connection.ExecuteAsync($"select {Planner.UsualPlans}", null, cancellation);
        var payment = await PaymentReader.ReadAsync(connection, revised.PaymentId, cancellation);
        return await alerts.RaiseAsync(
            connection,
            payment with { OrderId = revised.OrderId, Amount = revised.Amount },
            revised with { DecidedAt = now },
            ring,
            cancellation);
    }

    // Cases are locked before alerts. A merge can move the payment or its alert while this waits.
    public static async Task<(AlertRow Alert, bool IsTaken)> LockAsync(
        NpgsqlConnection connection, string paymentId, DateTimeOffset now, CancellationToken cancellation)
    {
        const string OfPayment = "alert_id = (select alert_id from alert_payments where payment_id = @paymentId)";
        const string LockCase = $"""
            select case_id, state <> 'closed' and not ({CaseWriter.IsUntouched}) from cases
            where case_id = (select case_id from alerts where {OfPayment})
            for update
            """;

        while (true)
        {
            var (caseId, isTaken) = await connection.QuerySingleOrDefaultAsync<(Guid?, bool)>(
                LockCase, new { paymentId, now }, cancellation);
            var alert = await connection.QuerySingleAsync<AlertRow>(
                $"select {AlertRow.Columns} from alerts where {OfPayment} for update", new { paymentId }, cancellation);
            if (alert.MergedInto is null && alert.CaseId == caseId)
            {
                return (alert, isTaken);
            }
        }
    }

    // The decision is written early, because the messages list the alert's payments as they are stored.
    private static Task UpdatePaymentAsync(
        NpgsqlConnection connection, AlertRow alert, Decision revised, CancellationToken cancellation)
    {
        const string Sql = """
            update decisions set decision = @decision, order_id = @OrderId, succeeded = @Succeeded
            where payment_id = @PaymentId;
            update alerts set risk = @risk where alert_id = @AlertId;
            """;

        var decision = revised.Action.ToString();
        var loss = revised.NeedsAlert ? revised.Risk?.ExpectedLoss ?? 0 : 0;
        var risk = alert.Occurrences > 1 && alert.ReadRisk()?.ExpectedLoss > loss
            ? alert.Risk
            : JsonSerializer.Serialize(revised.Risk);
        return connection.ExecuteAsync(
            Sql,
            new { alert.AlertId, revised.PaymentId, revised.OrderId, revised.Succeeded, decision, risk },
            cancellation);
    }

    private async Task<FraudAlertUpdated> UpdateAsync(
        NpgsqlConnection connection, AlertRow alert, Decision revised, bool needsAlert, CancellationToken cancellation)
    {
        const string Update = $"""
            update alerts
            set state = @state, outcome = @outcome, closed_at = @closedAt, closed_by = @closedBy, version = version + 1,
                decision = @decision, score = @score, severity = greatest(severity, @severity), reason_codes = @codes
            where alert_id = @AlertId
            returning {AlertRow.Columns}
            """;

        var isOpen = needsAlert || (alert.State == AlertState.Open
            && await connection.ExecuteScalarAsync<bool>(
                $"select {HasOtherSuspects}", new { alert.AlertId, revised.PaymentId }, cancellation));
        var outcome = isOpen ? null
            : revised.Action == FraudDecision.Allow ? Outcome.FalsePositive : Outcome.Inconclusive;
        var strictest = revised is { IsTaken: true, Action: FraudDecision.Review } && alert.Occurrences == 1
            ? revised.Action
            : new[] { revised.Action, Enum.Parse<FraudDecision>(alert.Decision) }.Max();
        var (now, score) = (revised.Revisions[^1].At, Math.Max(alert.Score, revised.Score));
        var reasons = revised.Reasons;
        var updated = await connection.QuerySingleAsync<AlertRow>(
            Update,
            new
            {
                alert.AlertId,
                state = outcome is null ? AlertState.Open : Outcome.ToAlertState(outcome),
                outcome,
                closedAt = isOpen ? (DateTime?)null : now.UtcDateTime,
                closedBy = isOpen ? null : By,
                decision = strictest.ToString(),
                score,
                severity = (short)Severity.Compute(
                    strictest, score, alert.Occurrences, alert.BaseAmount, alert.BaseCurrency, options.Value.Alerts),
                codes = alert.ReasonCodes.Union(needsAlert ? reasons.Select(one => one.Code) : []).ToArray(),
            },
            cancellation);
        var change = !isOpen ? AlertChange.Resolved
            : alert.State != AlertState.Open ? AlertChange.Reopened
            : updated.Severity > alert.Severity ? AlertChange.Escalated
            : AlertChange.Revised;
        return updated.ToUpdate(change, now, By) with
        {
            PaymentId = revised.PaymentId,
            OrderId = revised.OrderId,
            RevisedDecision = revised.Action,
            Risk = revised.Risk,
            Reasons = reasons,
        };
    }

    /// <summary>Publishes the change of a locked alert, and opens or closes its case to match.</summary>
    public async Task PublishAsync(
        NpgsqlConnection connection, FraudAlertUpdated update, CancellationToken cancellation)
    {
        // A case that a person opened, or in which the team has resolved an alert, is left to the team.
        const string UpdateCase = """
            update cases
            set state = case when @isOpen then 'open' else 'closed' end, outcome = @Outcome, note = null,
                closed_at = case when not @isOpen then @UpdatedAt end, closed_by = case when not @isOpen then @By end,
                snoozed_until = null, snoozed_severity = null, changed_at = @UpdatedAt, version = version + 1
            where case_id = @CaseId and case when @isOpen then state = 'closed' and closed_by = @By
                else state = 'open' and dedup_base is not null and not exists (
                    select from alerts
                    where case_id = @CaseId and merged_into is null and closed_by is distinct from @By) end
            returning case_id, version, state, outcome, assignee, changed_at as at, @By as by,
                case when @isOpen then 'reopen' else 'close' end as change
            """;

        var isOpen = update.Outcome is null;
        var changed = await connection.QueryAsync<CaseEvent>(
            UpdateCase, new { isOpen, update.CaseId, update.Outcome, update.UpdatedAt, By }, cancellation);
        if (!isOpen)
        {
            var ofAlert = await AlertStore.ReadPaymentsAsync(connection, [update.AlertId], cancellation);
            update = update with { Payments = [.. ofAlert[update.AlertId]] };
            if (changed is [var closed])
            {
                var row = (await CaseStore.ReadAsync(connection, closed.CaseId, cancellation))!;
                var ofCase = await CaseStore.ReadDecidedAsync(connection, row, cancellation);
                changed = [closed with { Payments = ofCase }];
                await cases.PublishClosedAsync(connection, row, ofCase, cancellation);
            }
        }

        await EventLogStore.LockAsync(connection, cancellation);
        if (isOpen && await LeaveClosedCaseAsync(connection, update, cancellation) is { } opened)
        {
            (update, changed) = (update with { CaseId = opened.CaseId }, [opened]);
        }

        var notification = AlertNotification.From(update);
        await EventLogStore.AddAsync(
            connection, [notification.Event, .. changed.Select(CaseWriter.ToEvent)], cancellation);
        await outbox.AddAsync(connection, [notification.Message, HoldSignal.Create()], cancellation);
    }

    // A case that the team has closed keeps its outcome, so an alert that is open again gets a new one.
    private static Task<CaseEvent?> LeaveClosedCaseAsync(
        NpgsqlConnection connection, FraudAlertUpdated update, CancellationToken cancellation)
    {
        const string Sql = $"""
            with opened as (
                insert into cases (case_id, dedup_base, customer_id, device_id, opened_at, changed_at)
                select @next, dedup_base, customer_id, device_id, @UpdatedAt, @UpdatedAt from alerts
                where alert_id = @AlertId and (select state = 'closed' from cases where case_id = @CaseId)
                returning case_id, version, state, opened_at as at
            ), moved as (
                update alerts set case_id = opened.case_id from opened
                where alerts.case_id = @CaseId and @AlertId in (alert_id, merged_into)
            )
            select *, @AlertId as alert_id, @By as by, '{CaseAction.Open}' as change from opened
            """;

        var next = PaymentIds.Case($"{update.AlertId}:{update.Version}");
        return connection.QuerySingleOrDefaultAsync<CaseEvent>(
            Sql, new { next, update.AlertId, update.CaseId, update.UpdatedAt, By }, cancellation);
    }
}
