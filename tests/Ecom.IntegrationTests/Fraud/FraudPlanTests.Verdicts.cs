using Ecom.Api.Fraud;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Cases;
using Ecom.Fraud.Clearances;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Reports;
using Ecom.Fraud.Screening;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <content>Clearances, block suggestions, the budget and the search by identifier.</content>
public sealed partial class FraudPlanTests
{
    private const string VerdictRows = """
        insert into case_links
        select payment_id, key, true, raised_at from alerts
        cross join unnest(array['customer:' || customer_id, 'shop:shop']) as key;
        insert into clearances
        select alert_id, payment_id, 'customer:' || customer_id, payment_id, '{}', '{}', '{}', 1, 'anna', raised_at,
            raised_at + interval '1 day'
        from alerts;
        update cases set closed_at = opened_at where state = 'closed';
        """;

    [Fact]
    public async Task Changed_outcomes_are_found_without_reading_the_others()
    {
        await RunAsync("""
            update decisions set published_stop = true where decision <> 'Allow' and customer_id is not null;
            update labels set published = true;
            update decisions set published_stop = not published_stop where payment_id = 'p1'
            """);

        await AssertCheapAsync<OutcomeWriter>(async outcomes => Assert.True(await outcomes.PublishAsync(default)));
    }

    [Fact]
    public async Task A_new_alert_does_not_scan_the_open_cases()
    {
        // So few that a scan in order looks like the cheapest way to find the oldest match.
        await RunAsync($"""
            truncate cases cascade;
            insert into cases (case_id, dedup_base, customer_id, device_id, opened_at, changed_at)
            select gen_random_uuid(), i, i, i, now(), now() from generate_series(1, {MaxRows} + 500) as i;
            analyze cases
            """);
        await RefreshCachesAsync();
        var listed = FraudFixture.Payment("next", "c40", "other", _now);

        await AssertCheapAsync<FraudEngine>(async decisions =>
            Assert.NotNull((await decisions.DecideAsync(listed, Arrival.Request, default)).AlertId));
        await AssertCheapAsync<FraudEngine>(async engine => Assert.NotNull(await engine.ReviseAsync(
            $"p{(2 * Many) - 5}", new() { ThreeDsResult = "authenticated" }, Arrival.Request, default)));
    }

    [Fact]
    public async Task Verdicts_and_searches_read_only_their_own_payments()
    {
        await AssertCheapAsync<PaymentReader>(payments => payments.FindNormalizedAsync("k39", default));
        await AssertCheapAsync<QueueReader>(queue => queue.ReadBudgetAsync(default));
        await AssertCheapAsync<BlockSuggestionReader>(offer => offer.ListAsync(GetId(Many + 1), default));
        await AssertCheapAsync<ClearanceStore>(store => store.ListAsync(new(Active: true), 0, Page, default));
        await AssertCheapAsync<AlertStore>(store => store.ListAsync(new() { Identifier = "k39" }, 0, Page, default));
        await AssertCheapAsync<CaseStore>(store => store.ListAsync(new() { Identifier = "k39" }, 0, Page, default));
        await AssertCheapAsync<DecisionListReader>(
            list => list.ListAsync(new() { Identifier = "k39" }, "-time", 0, Page, default));
        await AssertCheapAsync<DisputeStore>(disputes => disputes.ListAsync("p39", default));
        await AssertCheapAsync<DisputeStore>(disputes => disputes.ListAsync(GetId(Many + 1), default));
        await AssertCheapAsync<DisputeAlertWriter>(alerts => alerts.RunAsync(default));
        await AssertCheapAsync<LabelStore>(
            labels => labels.RecordAsync(new NewLabel(Guid.NewGuid(), "p39", true, "dispute", null, _now), default));
    }
}
