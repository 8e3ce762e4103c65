using Ecom.Api.Fraud;
using Ecom.Fraud;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Payments;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

public sealed class CounterPlanTests(Backends backends) : PlanTests(backends, "fraud", app => app.AddFraud())
{
    // All payments are on one device and within the window.
    protected override string Fill => $"""
        insert into decisions (
            payment_id, amount, currency, base_amount, base_currency, decision, score, reasons, decided_by, arrival,
            backfill, attempted_at, decided_at)
        select 'p' || i, 1, 'GBP', 1, 'GBP', 'Allow', 0, '[]', 'rules', 'Bus', false,
            now() - i * interval '1 second', now()
        from generate_series(1, {Many}) as i;
        insert into counters (name, aggregate, per_field, time_window, state, filled_at)
        values ('busy', 'count', 'device', '90d', 'ready', now());
        insert into counter_entries select {LockStore.GetKey("till")}, attempted_at, 1, 1, payment_id from decisions;
        """;

    [Fact]
    public async Task A_payment_reads_a_bounded_number_of_entries()
    {
        var pending = new PendingPayment(FraudFixture.Payment("new", "ann", "till", Clock.GetUtcNow()), Arrival.Bus);
        await Get<CounterCache>().RefreshAsync(default);

        await AssertCheapAsync<DecisionStore>(store => store.LoadAsync(pending, default), max: Counter.MaxPayments + 1);
        await AssertCheapAsync<CountedPaymentReader>(
            payments => payments.ReadAsync(Clock.GetUtcNow().AddHours(-1), Clock.GetUtcNow(), default)
                .FirstAsync().AsTask(),
            max: 2 * CountedPaymentReader.PageSize);

        Assert.Equal(5_001, pending.Counters!.Extend("new", new NamedVector(new([]), [])).Values[0]);
    }
}
