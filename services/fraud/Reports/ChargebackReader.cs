using Ecom.Fraud.Api;
using Ecom.Fraud.Decisions;
using Ecom.Shops;
using Npgsql;

namespace Ecom.Fraud.Reports;

/// <summary>Counts payments and chargebacks by month.</summary>
internal sealed class ChargebackReader(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    private const string Start =
        "(date_trunc('month', @now at time zone @zone) - make_interval(months => @months - 1)) at time zone @zone";

    // An imported payment was taken even if Ecom would have blocked it, and so was one that has a chargeback.
    private const string Sql = $"""
        with disputed as materialized (
            select payment_id, min(known_at) as received_at, bool_or(coalesce(category = 'fraud', fraud)) as is_fraud
            from labels where source = 'dispute' and coalesce(status, 'open') in ('open', 'won', 'lost')
            group by payment_id
        ), paid as (
            select date_trunc('month', attempted_at at time zone @zone)::date as month, count(*) as payments,
                count(received_at) as chargebacks, count(*) filter (where is_fraud) as for_fraud,
                sum(base_amount) filter (where received_at is not null)::bigint as amount
            from decisions left join disputed using (payment_id)
            where attempted_at >= {Start}
                and (not {DecisionRow.NeverPaid} or backfill and succeeded is null or received_at is not null)
            group by 1
        ), arrived as (
            select date_trunc('month', received_at at time zone @zone)::date as month, count(*) as received
            from disputed where received_at >= {Start} group by 1)
        select month, coalesce(payments, 0) as payments, coalesce(chargebacks, 0) as chargebacks,
            coalesce(for_fraud, 0) as for_fraud, coalesce(amount, 0) as amount, coalesce(received, 0) as received
        from paid full join arrived using (month)
        order by month
        """;

    public async Task<ChargebackReport> ReadAsync(int months, CancellationToken cancellation) =>
        new(await database.ReadFilteredAsync<ChargebackMonth>(
            Sql, new { now = clock.GetUtcNow(), zone = shop.TimeZone.Id, months }, cancellation));
}
