using Ecom.Fraud.Alerts;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Reports;

/// <summary>Lists what happened to the payments of an order or a customer.</summary>
internal sealed class PaymentEventReader(NpgsqlDataSource database, ExplanationReader explanations)
{
    // Several attempts to pay for one order share their case and verdict. Closing an alert also labels its payments,
    // which is not a second verdict.
    private const string Sql = $"""
        with payments as materialized (
            select payment_id, order_id, d.customer_id, anonymous_id, d.base_amount as amount, d.decision, d.score,
                step_up, (d.risk ->> 'probability')::float8 as probability, {DecisionListReader.CalibratedColumn},
                model_version, succeeded, backfill as imported, attempted_at, decided_at,
                flagged.case_id, case_number, flagged.state, opened_at, closed_at, verdict
            from decisions d
            left join lateral (
                select case_id, c.position as case_number, c.state, c.opened_at, a.closed_at,
                    case when a.closed_by is distinct from '{Outcome.ByBank}' then a.outcome end as verdict
                from alert_payments p join alerts a using (alert_id) left join cases c using (case_id)
                where p.payment_id = d.payment_id limit 1) flagged on true
            where payment_id = any(@Payments) or other_ids && @Payments or order_id = @Order
                or d.customer_id = coalesce(
                (select customer_id from merged_customers where merged_id = @Customer), @Customer)
        ), events (payment_id, rank, kind, at, outcome) as (
            select payment_id, 0, 'payment', attempted_at, null from payments
            union all
            select min(payment_id), 1, 'case', min(greatest(opened_at, decided_at, attempted_at)), state
            from payments where case_id is not null group by coalesce(order_id, payment_id), case_id, state
            union all
            select min(payment_id), 2, 'verdict', closed_at, verdict
            from payments where verdict is not null and closed_at is not null
            group by coalesce(order_id, payment_id), closed_at, verdict
            union all
            select payment_id, 2, 'verdict', known_at, case when fraud then 'confirmed_fraud' else 'false_positive' end
            from payments join labels using (payment_id)
            where source = 'analyst' and known_at is distinct from closed_at
            union all
            select payment_id, 3, 'dispute', known_at, nullif(concat_ws(', ', reason, nullif(status, 'open')), '')
            from payments join labels using (payment_id) where source = 'dispute'
        )
        select * from events join payments using (payment_id)
        where at <= coalesce(@To::timestamptz, 'infinity')
        order by at desc, rank desc, payment_id, outcome offset @offset limit @limit
        """;

    public async Task<IReadOnlyList<PaymentEvent>> ListAsync(
        PaymentEventFilter filter, bool explain, int offset, int limit, CancellationToken cancellation)
    {
        var events = await database.QueryAsync<PaymentEvent>(
            Sql,
            new { filter.Order, filter.Customer, filter.To, Payments = filter.Payments ?? [], offset, limit },
            cancellation);
        for (var index = 0; explain && index < events.Count; index++)
        {
            if (events[index] is { Kind: "payment" } payment
                && await explanations.FindAsync(payment.PaymentId, cancellation) is { } why)
            {
                events[index] = payment with { Reasons = why.Reasons, Features = why.Features };
            }
        }

        return events;
    }
}
