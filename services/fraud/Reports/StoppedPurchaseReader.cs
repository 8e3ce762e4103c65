using Ecom.Fraud.Api;
using Ecom.Fraud.Decisions;
using Ecom.Hosting.Http;
using Npgsql;

namespace Ecom.Fraud.Reports;

/// <summary>Sums the purchases that live screening stopped, counting a buyer's sitting once.</summary>
internal sealed class StoppedPurchaseReader(NpgsqlDataSource database)
{
    // Some checkouts create an order for each attempt, so the same buyer and amount this soon is a retry too.
    private const string RetryGap = "interval '1 hour'";

    // Attempts around the period are read as well, so that a purchase counts only in the period in which it began.
    private const string Margin = "interval '7 days'";

    // A shop that obeys a block may report the payment as failed. Any other failure is the bank's decision.
    private const string Sql = $"""
        select min(attempted_at) as first_at, max(attempted_at) as last_at, max(base_amount) as amount,
               array_remove(array[
                   'customer ' || min(customer_id), 'browser ' || min(anonymous_id), 'device ' || min(device_id),
                   'card ' || min(card_hash), 'mailbox ' || min(texts ->> 'mailbox')], null) as buyer_keys,
               bool_or(({DecisionListReader.Label})) as fraud,
               bool_and({DecisionRow.NeverPaid}) as unpaid,
               bool_and(succeeded is false and not (decision = 'Block' and arrival = 'Request')) as declined,
               bool_or(0 < (
                   select count(*) from labels where payment_id = d.payment_id and source = 'dispute'
                       and coalesce(status, 'open') not in ('warning', 'refunded')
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
        order by first_at
        """;

    private const string Screened = """
        select max(attempted_at) is not null from decisions
        where not backfill and attempted_at >= @from and attempted_at < @to
        """;

    private static readonly TimeSpan _sittingGap = TimeSpan.FromHours(1);

    public async Task<StoppedPurchases> ReadAsync(TimeRange range, CancellationToken cancellation)
    {
        var (from, to) = range.GetBounds();
        var amounts = GroupSittings(await database.ReadFilteredAsync<StoppedOrder>(Sql, new { from, to }, cancellation))
            .Where(sitting => sitting[0].FirstAt >= from && sitting[0].FirstAt < to && WasStopped(sitting))
            .ToLookup(IsFraud, GetAmount);
        return new StoppedPurchases
        {
            Screened = (await database.ReadFilteredAsync<bool>(Screened, new { from, to }, cancellation))[0],
            Fraud = amounts[true].Count(),
            FraudAmount = amounts[true].Sum(),
            Genuine = amounts[false].Count(),
            GenuineAmount = amounts[false].Sum(),
            Undecided = amounts[null].Count(),
            UndecidedAmount = amounts[null].Sum(),
        };
    }

    // An order continues the sitting in which one of its keys was used within the last hour.
    private static List<List<StoppedOrder>> GroupSittings(IEnumerable<StoppedOrder> oldestFirst)
    {
        var sittings = new List<List<StoppedOrder>>();
        var lastUses = new Dictionary<string, (DateTimeOffset At, List<StoppedOrder>? Sitting)>();
        foreach (var order in oldestFirst)
        {
            var sitting = order.BuyerKeys.Select(key => lastUses.GetValueOrDefault(key))
                .FirstOrDefault(use => order.FirstAt - use.At <= _sittingGap).Sitting;
            if (sitting is null)
            {
                sittings.Add(sitting = []);
            }

            sitting.Add(order);
            Array.ForEach(order.BuyerKeys, key => lastUses[key] = (order.LastAt, sitting));
        }

        return sittings;
    }

    private static bool? IsFraud(List<StoppedOrder> sitting) => sitting.Max(order => order.Fraud);

    private static bool WasStopped(List<StoppedOrder> sitting) =>
        !sitting.Any(order => order.WentThrough) && !sitting.All(order => order.Declined)
        && (IsFraud(sitting) != false || sitting.All(order => order.Unpaid == true));

    // The largest attempt that the bank would have paid. A genuine order beside a fraud does not raise it.
    private static long GetAmount(List<StoppedOrder> sitting) =>
        sitting.Where(order => !order.Declined).MaxBy(order => (order.Fraud != false, order.Amount))!.Amount;

    private sealed record StoppedOrder
    {
        public required DateTimeOffset FirstAt { get; init; }

        public required DateTimeOffset LastAt { get; init; }

        public required long Amount { get; init; }

        public required string[] BuyerKeys { get; init; }

        public required bool? Fraud { get; init; }

        public required bool? Unpaid { get; init; }

        public required bool Declined { get; init; }

        public required bool WentThrough { get; init; }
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
