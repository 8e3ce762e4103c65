using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Fraud.Storage;

/// <summary>Deletes the payments of an erased customer, and takes them out of alerts.</summary>
internal static class PaymentErasure
{
    // Alerts that stay, and their events, lose what names the customer or an erased payment.
    private const string Strip = """
        update alerts
        set payment_id = others.payment_id,
            customer_id = null,
            card_hash = null,
            body = ((body::jsonb - 'customerId' - 'orderId' - 'traceId'
                || jsonb_build_object('paymentId', others.payment_id))
                #- '{entities,customerId}' #- '{entities,cardHash}' #- '{entities,ipHash}')::text
        from (
            select alert_id, min(payment_id) as payment_id from alert_payments
            where alert_id = any(@touched)
            group by alert_id) as others
        where alerts.alert_id = others.alert_id and alerts.payment_id = any(@payments);
        update alerts set body = (body::jsonb - 'dedupKey')::text
        where alert_id = any(@touched)
            and exists (select from unnest(@keys) as key where starts_with(body::jsonb ->> 'dedupKey', key));
        update alert_events
        set body = case kind
            when 'alert.raised' then alerts.body
            else (alert_events.body::jsonb - 'paymentId')::text end
        from alerts
        where alerts.alert_id = alert_events.alert_id
            and alerts.alert_id = any(@touched)
            and alert_events.body::jsonb ->> 'paymentId' = any(@payments);
        update alert_events set body = (body::jsonb - 'dedupKey')::text
        where alert_id = any(@touched)
            and exists (select from unnest(@keys) as key where starts_with(body::jsonb ->> 'dedupKey', key));
        """;

    /// <summary>
    /// An alert that others' payments are in goes on without this customer, and without the key that it had before its
    /// ring was seen; one without payments goes, events and all.
    /// </summary>
    public static async Task DeleteAsync(
        NpgsqlConnection connection, string[] payments, string[] keys, CancellationToken cancellation)
    {
        const string Touched = """
            with had as (select distinct alert_id from alert_payments where payment_id = any(@payments))
            select alert_id from had
            union
            select alert_id from alerts where merged_into in (select alert_id from had)
            union
            select alert_id from alerts where merged_into is not null and payment_id = any(@payments)
            """;
        const string Delete = """
            delete from labels where payment_id = any(@payments);
            delete from decisions where payment_id = any(@payments);
            delete from uncounted where payment_id = any(@payments);
            delete from recent_changes;
            delete from alerts
            where alert_id = any(@touched) and (merged_into is null or payment_id = any(@payments)) and not exists (
                select from alert_payments where alert_payments.alert_id = alerts.alert_id);
            """;

        var touched = (await connection.QueryAsync<Guid>(Touched, new { payments }, cancellation)).ToArray();
        await connection.ExecuteAsync(Delete, new { payments, touched }, cancellation);
        await connection.ExecuteAsync(Strip, new { payments, touched, keys }, cancellation);
    }
}
