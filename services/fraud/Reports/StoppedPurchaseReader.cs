using Ecom.Fraud.Api;
using Ecom.Fraud.Decisions;
using Ecom.Hosting.Http;
using Npgsql;

namespace Ecom.Fraud.Reports;

/// <summary>Sums the purchases that live screening stopped, counting all attempts to pay for one only once.</summary>
internal sealed class StoppedPurchaseReader(NpgsqlDataSource database)
{
    // Some checkouts create an order for each attempt, so the same buyer and amount this soon is a retry too.
    private const string RetryGap = "interval '1 hour'";

    // Attempts around the period are read as well, so that a purchase counts only in the period in which it began.
    private const string Margin = "interval '7 days'";

    // A shop that obeys a block may report the payment as failed. Any other failure is the bank's decision.
    private const string Sql = $"""
        with orders as (
            select min(attempted_at) as first_at, max(attempted_at) as last_at, max(base_amount) as amount,
                   min(coalesce(customer_id, anonymous_id, device_id, card_hash, payment_id)) as buyer,
                   bool_or(({DecisionListReader.Label})) as fraud,
                   bool_and({DecisionRow.NeverPaid}) as unpaid,
                   bool_and(succeeded is false and not (decision = 'Block' and arrival = 'Request')) as declined,
                   bool_or(0 < (
                       select count(*) from labels where payment_id = d.payment_id and source = 'dispute'
                   ) + (
                       select count(*) from decisions retry
                       where (order_id = d.order_id or customer_id = d.customer_id
                              or customer_id is null and anonymous_id = d.anonymous_id)
                         and (order_id = d.order_id or base_amount = d.base_amount
                              and attempted_at - d.attempted_at between interval '0' and {RetryGap})
                         and decision = 'Allow' and not step_up and succeeded is not false)) as went_through
            from decisions d
            where decision <> 'Allow' and not backfill and not step_up
              and attempted_at >= @from - {Margin} and attempted_at < @to + {Margin}
            group by order_id, case when order_id is null then payment_id end
        ), marked as (
            select *, first_at - lag(last_at) over (partition by buyer, amount order by first_at) > {RetryGap} as is_new
            from orders
        ), numbered as (
            select *, count(*) filter (where is_new) over (partition by buyer, amount order by first_at) as number
            from marked
        ), stopped as (
            select amount, bool_or(fraud) as fraud
            from numbered
            group by buyer, amount, number
            having min(first_at) >= @from and min(first_at) < @to and not bool_or(went_through)
               and not bool_and(declined) and (bool_or(fraud) is not false or bool_and(unpaid))
        )
        select (select max(attempted_at) from decisions
                where not backfill and attempted_at >= @from and attempted_at < @to) is not null as screened,
               count(*) filter (where fraud) as fraud,
               coalesce(sum(amount) filter (where fraud), 0)::bigint as fraud_amount,
               count(*) filter (where not fraud) as genuine,
               coalesce(sum(amount) filter (where not fraud), 0)::bigint as genuine_amount,
               count(*) filter (where fraud is null) as undecided,
               coalesce(sum(amount) filter (where fraud is null), 0)::bigint as undecided_amount
        from stopped
        """;

    public async Task<StoppedPurchases> ReadAsync(TimeRange range, CancellationToken cancellation)
    {
        var (from, to) = range.GetBounds();
        return (await database.ReadFilteredAsync<StoppedPurchases>(Sql, new { from, to }, cancellation))[0];
    }
}

/// <summary>The purchases that screening stopped, by what they turned out to be.</summary>
internal sealed record StoppedPurchases
{
    /// <summary>Whether any live payment was screened in the period.</summary>
    public required bool Screened { get; init; }

    /// <summary>The number of held or blocked purchases that are labelled as fraud.</summary>
    public required long Fraud { get; init; }

    /// <summary>Their amount, in minor units of the base currency.</summary>
    public required long FraudAmount { get; init; }

    /// <summary>The number of blocked purchases that are labelled as genuine and were never paid.</summary>
    public required long Genuine { get; init; }

    /// <summary>Their amount, in minor units of the base currency.</summary>
    public required long GenuineAmount { get; init; }

    /// <summary>The number of held or blocked purchases without a label.</summary>
    public required long Undecided { get; init; }

    /// <summary>Their amount, in minor units of the base currency.</summary>
    public required long UndecidedAmount { get; init; }
}
