using System.Text.Json;
using Ecom.Api.Fraud;
using Ecom.Contracts;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Fraud;
using Ecom.Fraud;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Api;
using Ecom.Fraud.Cases;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Imports;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Lists;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Privacy;
using Ecom.Fraud.Recovery;
using Ecom.Fraud.Replay;
using Ecom.Fraud.Reports;
using Ecom.Fraud.Rings;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;
using Ecom.Fraud.Screening;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.OnlineState;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Ecom.Webhooks;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>
/// The cost of fraud's paged, recurring and per-payment queries depends on the result, not on the table size.
/// </summary>
public sealed partial class FraudPlanTests(Backends backends) : PlanTests(backends, "fraud", Add)
{
    private static readonly string _policy = JsonSerializer.Serialize(new CostOptions().ToPolicy(0, "EUR"));

    private static readonly string _alert = JsonSerializer.Serialize(
        new FraudAlertRaised
        {
            AlertId = GetId(1),
            PaymentId = "p1",
            Decision = FraudDecision.Review,
            Score = 0.5,
            Amount = new Money { Amount = 100, Currency = "GBP", BaseAmount = 100, BaseCurrency = "GBP" },
            Reasons = [],
            RaisedAt = DateTimeOffset.UnixEpoch,
        },
        JsonSerializerOptions.Web);

    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();

    // A payment every 3 minutes. Every second one raised an alert, and the rest are not yet counted in Redis. A few are
    // critical, blocked and Anna's. The last two hundred alerts are open, and the first has a fifth of the payments.
    // The second list was filled after the first.
    protected override string Fill => $$"""
        insert into decisions (payment_id, order_id, customer_id, card_hash, device_id, ip_hash, amount, currency,
            base_amount, base_currency, decision, score, reasons, decided_by, arrival, backfill, attempted_at,
            decided_at, succeeded, matured)
        select 'p' || i, 'o' || i, 'c' || i, 'k' || i, 'd' || i / 2, 'i' || i, 100, 'GBP', 100, 'GBP',
            case when i % 2 = 0 then 'Allow' when i % {{Rare}} = {{Rare}} - 1 then 'Block' else 'Review' end,
            0.5, '[]', 'rules', 'Bus', false, at, at, true, at < now() - interval '31 days'
        from generate_series(1, 2 * {{Many}}) as i
        cross join lateral (select now() - (2 * {{Many}} - i) * interval '3 minutes' as at) as time;
        insert into labels (label_id, payment_id, fraud, source, known_at, received_at, counted)
        select gen_random_uuid(), payment_id, false, 'maturity', attempted_at, attempted_at, true
        from decisions where matured;
        insert into sightings select customer_id, 'Device', device_id from decisions;
        insert into rings (ring_id, customers, formed_at, grown_at)
        select lpad(to_hex(i), 32, '0')::uuid, case when i % {{Rare}} = {{Rare}} - 1 then 50 else 2 end, now(), now()
        from generate_series(1, {{Many}}) as i;
        insert into ring_customers
        select customer_id, lpad(to_hex(substr(device_id, 2)::int), 32, '0')::uuid, attempted_at, attempted_at, now()
        from decisions;
        insert into ring_ties
        select kind, entity, customer_id, true, attempted_at, attempted_at, attempted_at from decisions
        cross join lateral (values ('Device', device_id), ('Card', card_hash)) as link (kind, entity);
        insert into uncounted select payment_id, true, false, decided_at from decisions where decision = 'Allow';
        insert into cases (case_id, state, dedup_base, customer_id, device_id, assignee, opened_at, changed_at)
        select lpad(to_hex(substr(payment_id, 2)::int), 32, '0')::uuid,
            case when attempted_at > now() - interval '20 hours' then 'open' else 'closed' end,
            'customer:' || customer_id || '|dear', customer_id, device_id,
            case when decision = 'Block' then 'anna' end, attempted_at, attempted_at
        from decisions where decision <> 'Allow' order by attempted_at;
        insert into alerts (alert_id, payment_id, state, body, raised_at, dedup_base, window_start, last_at, severity,
            decision, score, base_amount, base_currency, reason_codes, customer_id, device_id, assignee, case_id)
        select case_id, payment_id, state, '{{_alert}}', opened_at, dedup_base, opened_at, opened_at,
            case when decision = 'Block' then 3 else 0 end, decision, 0.5, 100, 'GBP',
            array[case when decision = 'Block' then 'rare' else 'dear' end], customer_id, device_id, assignee, case_id
        from cases join decisions using (customer_id, device_id) order by position;
        insert into alert_payments
        select payment_id,
            case when position > {{Many}} / 5 then alert_id else first_value(alert_id) over (order by position) end,
            100, raised_at
        from alerts;
        {{VerdictRows}}
        insert into alert_events (event_id, alert_id, case_id, kind, version, body, routing_key, at, published_at)
        select alert_id, alert_id, case_id, 'alert.raised', 1, '{}', 'alert.raised.low', raised_at, raised_at
        from alerts order by position;
        insert into case_notes (case_id, author, body, at) select case_id, 'anna', 'seen', opened_at from cases;
        insert into webhooks (webhook_id, url, kinds, secret, seen, created_by, created_at)
        select alert_id, 'https://example.com', '{}', '', (select max(position) from alert_events), 'test', now()
        from alerts order by position limit 2;
        insert into webhook_deliveries (delivery_id, webhook_id, position, state, next_at, finished_at)
        select gen_random_uuid(), webhook_id, position, 'delivered', at, at from alert_events cross join webhooks
        order by webhook_id, position;
        insert into lists
        select name, 'customer', 'Block', '', 'test', now() from unnest(array['first', 'second']) as name;
        insert into list_entries (list, value, reason, author, added_at)
        select name, 'c' || i, '', 'test', now() from lists cross join generate_series(1, {{Many}} / 2) as i
        order by name, i;
        insert into rule_changes (subject, name, change, changed_by, changed_at)
        select 'list', list, 'added', 'test', now() from list_entries order by position;
        insert into models select i, 'trees', '', '', now() from generate_series(1, {{Many}}) as i;
        insert into model_outcomes
        select version, at - interval '7 days', at, '{}', 1 from models
        cross join lateral (select now() - interval '30 days' - ({{Many}} - version) * interval '1 hour' as at) as time;
        insert into model_changes (version, change, made_by, made_at)
        select version, 'promoted', 'test', now() from models order by version;
        insert into policies (version, content, made_at) select version::text, '{{_policy}}', now() from models;
        insert into recent_changes select i / ({{Many}} / 250), false, '' from generate_series(1, {{Many}}) as i;
        select setval('positions', 250);
        insert into imported_messages (at_ms, message_id, queue, type, body, received_at)
        select i, gen_random_uuid(), '', '', '', now() - interval '1 minute' from generate_series(1, {{Many}}) as i;
        insert into erased_ids (id_hash) select sha256(payment_id::bytea) from decisions;
        """;

    [Fact]
    public async Task Alerts_and_cases_are_found_by_each_filter()
    {
        AlertFilter[] ofAlerts =
        [
            new(),
            new() { State = AlertState.Open },
            new() { Severity = FraudSeverity.Critical },
            new() { Severity = FraudSeverity.Critical, State = AlertState.Open },
            new() { Decision = FraudDecision.Block },
            new() { Customer = "c39" },
            new() { Device = "d19" },
            new() { Order = "o39" },
            new() { Payment = "p39" },
            new() { Reason = "rare" },
            new() { Reason = "dear" },
            new() { Reason = "unknown" },
            new() { Assignee = "anna" },
            new() { CaseId = GetId(39) },
            new() { Since = _now.AddDays(-1) },
            new() { Since = _now.AddDays(-40) },
            new() { Until = _now.AddDays(-40) },
            new() { Since = _now.AddDays(-40), Until = _now.AddDays(-40).AddHours(2) },
        ];
        CaseFilter[] ofCases =
        [
            new(),
            new() { State = CaseState.Open },
            new() { Assignee = "anna" },
            new() { Customer = "c39" },
            new() { Device = "d19" },
            new() { Severity = FraudSeverity.Critical },
            new() { Severity = FraudSeverity.Critical, State = CaseState.Open },
            new() { Snoozed = true },
            new() { Snoozed = false },
            new() { Overdue = true },
            new() { Overdue = false },
        ];
        await ForceGenericPlansAsync();
        foreach (var filter in ofAlerts)
        {
            await AssertPagesAsync<AlertStore>((store, after) => store.ListAsync(filter, after, Page, default), filter);
        }

        foreach (var filter in ofCases)
        {
            await AssertPagesAsync<CaseStore>((store, after) => store.ListAsync(filter, after, Page, default), filter);
        }
    }

    [Fact]
    public async Task The_queue_and_the_payment_search_do_not_read_the_past()
    {
        DecisionFilter[] filters =
        [
            new() { Search = "o40" }, new() { Case = GetId(Many + 1) }, new() { RelatedToCase = GetId(Many + 1) },
            new() { Ring = GetId(19) }, new() { From = _now.AddHours(-10) }, new() { StepUp = "abandoned" },
        ];
        foreach (var filter in filters)
        {
            await AssertCheapAsync<DecisionListReader>(
                list => list.ListAsync(filter, "-time", 0, Page, default), $"{filter}");
        }

        await AssertCheapAsync<AssessedPaymentReader>(payments => payments.ReadAsync("p2", Page, default));
        await AssertCheapAsync<PaymentEventReader>(events => events.ListAsync(
            new() { Order = "o7", Payments = ["p8"], Customer = "c9" }, explain: false, 0, Page, default));
        await AssertCheapAsync<QueueReader>(
            queue => queue.ListAsync(new() { IsActive = true }, "due", 0, Page, default));
        await AssertCheapAsync<QueueReader>(queue => queue.CountAsync("anna", default));

        // The reader looks seven days back for retries, so this covers the last few hours.
        await AssertCheapAsync<StoppedPurchaseReader>(
            stopped => stopped.ReadAsync(new() { From = TimeProvider.System.GetUtcNow().AddDays(6.9) }, default));
        await AssertCheapAsync<CaseStore>(cases => cases.TakeNextAsync("anna", "-expectedLoss", default));
    }

    [Fact]
    public async Task Alerts_of_a_new_rule_are_found_without_reading_the_older_ones()
    {
        await RunAsync($"update alerts set reason_codes = '{{new}}' where position > {Many - 900}; analyze alerts");

        await AssertCheapAsync<AlertStore>(async alerts => Assert.Equal(
            Enumerable.Range(Many - 899, Page).Select(position => (long)position),
            (await alerts.ListAsync(new() { Reason = "new" }, 0, Page, default)).Select(alert => alert.Position)));
    }

    [Fact]
    public async Task Other_list_queries_read_only_the_rows_they_return()
    {
        await ForceGenericPlansAsync();
        var id = GetId(39);
        await AssertPagesAsync<EventLogStore>((log, after) => log.ListForAlertAsync(id, after, Page, default), "alert");
        await AssertPagesAsync<EventLogStore>((log, after) => log.ListForCaseAsync(id, after, Page, default), "case");
        await AssertPagesAsync<CaseStore>((cases, after) => cases.ListNotesAsync(id, after, Page, default), "notes");
        await AssertCheapAsync<AlertStore>(alerts => alerts.ListPaymentsAsync(GetId(1), "", Page, default));
        await AssertCheapAsync<AlertStore>(alerts => alerts.ListPaymentsAsync(GetId(1), "p3", Page, default));
        await AssertPagesAsync<LabelStore>((labels, after) => labels.ListAsync(after, Page, default), "labels");
        await AssertPagesAsync<RingReader>((rings, after) => rings.ListAsync(2, after, Page, default), "rings");
        await AssertPagesAsync<RingReader>((rings, after) => rings.ListAsync(50, after, Page, default), "large rings");
        await AssertCheapAsync<RingReader>(rings => rings.FindAsync(GetId(19), default));
        await AssertPagesAsync<ListStore>((lists, after) => lists.PageAsync("second", after, Page, default), "entries");
        await AssertCheapAsync<ListStore>(lists => lists.FindEntityAsync("second", default));
        await AssertCheapAsync<ChangeLogStore>(changes => changes.ListAsync("list", "first", Page, default));
        await AssertCheapAsync<ModelStore>(models => models.ListChangesAsync(Page, default));
        await AssertCheapAsync<QualityStore>(quality => quality.ListAsync(Page, default));
        await AssertCheapAsync<VerificationReader>(past => past.VerifyAsync("p3", Page, default));
        await AssertCheapAsync<DecisionStore>(decisions => decisions.FindAsync("p39", default));
        await AssertCheapAsync<PaymentHistoryReader>(
            history => history.ReadAsync(_now.AddHours(-40), null, default).ToListAsync().AsTask());
        var dear = new RuleDefinition { When = "amount >= 1000", Weight = 1, Action = RuleAction.Block, Text = "Dear" };
        var rule = new NamedRule { Code = "dear", Version = 1, Rule = dear };
        await AssertCheapAsync<BacktestStore>(
            past => past.RunAsync(rule, _now.AddDays(-41), _now.AddDays(-40), _now, default));
    }

    [Fact]
    public async Task Expired_links_are_found_once_and_removed_without_scanning_other_rings()
    {
        await ForceGenericPlansAsync();
        await RunAsync("update ring_ties set noted_at = now() - interval '50 years' where customer_id = 'c39'");
        var expiry = new RingExpiryStore(Database, Get<IOptions<FraudOptions>>(), new SetClock(_now.AddYears(-40)));

        var rows = await Plans.MeasureRowsAsync(
            async () => Assert.Equal(1, await expiry.RunAsync(Page, Page, default)));

        Assert.Single(rows, node => node.Rows > MaxRows);
    }

    [Fact]
    public async Task Recurring_queries_read_only_the_rows_they_return()
    {
        await ForceGenericPlansAsync();
        await AssertCheapAsync<EventLogStore>(events => events.ReadLastAsync(default));
        await AssertPagesAsync<EventLogStore>((events, after) => events.ListAsync(after, Page, default), "stream");
        await AssertCheapAsync<EventLogStore>(events => events.ListUnpublishedAsync(Page, default));
        await AssertCheapAsync<EventLogStore>(events => events.MarkPublishedAsync([39], default));
        await AssertCheapAsync<DeliveryStore>(deliveries => deliveries.FanOutAsync(default));
        await AssertCheapAsync<DeliveryStore>(deliveries => deliveries.ListDueWebhooksAsync(default));
        await AssertCheapAsync<WebhookStore>(webhooks => webhooks.CountFailingAsync(default));
        await AssertCheapAsync<DeliveryStore>(deliveries => deliveries.ListDueAsync(GetId(1), Page, default));
        await AssertCheapAsync<ChangeLogStore>(changes => changes.ReadNewestAsync(default));
        await AssertCheapAsync<PolicyStore>(policies => policies.ReadCurrentAsync(default));
        await AssertCheapAsync<ModelStore>(models => models.ReadRolesAsync(default));
        await AssertCheapAsync<QualityStore>(quality => quality.MeasureAsync(_now, default));
        await AssertCheapAsync<RecentDecisionReader>(async recent => await recent.ReadVectorsAsync(
            [.. await recent.ListNewestAsync(_now.AddDays(-30), Page, default)], default));
        await AssertCheapAsync<RecentDecisionReader>(recent => recent.CountOutcomesAsync(1, ["p3"], default));
        await AssertCheapAsync<RecentChangeStore>(recent => recent.PruneAsync(default));
        await AssertCheapAsync<PaymentReader>(ledger => ledger.ReadUncountedAsync(_now, Page, default));
        await AssertCheapAsync<LabelStore>(labels => labels.MatureAsync(TimeSpan.FromDays(30), Page, default));
        await RefreshCachesAsync();
        await AssertCheapAsync<LabelFeatureWriter>(labels => labels.CountAsync(0, Page, default));
        await AssertCheapAsync<LabelFeatureWriter>(labels => labels.ReadNewestAsync(default));
        await AssertCheapAsync<ImportQueueStore>(
            async imports => await imports.AdvanceAsync(await imports.ReadAsync(Page, default), [], default));

        // A rebuild.
        await AssertCheapAsync<PaymentReader>(ledger => ledger.ListAfterAsync(PaymentKey.Start, Page, default));
        await AssertCheapAsync<PaymentReader>(ledger => ledger.ListAfterAsync(new("c3", "p3"), Page, default));
        await using var connection = await Database.OpenConnectionAsync();
        var payments = await PaymentReader.ReadManyAsync(
            connection, [.. Enumerable.Range(2_000, Page).Select(number => $"p{number}")], default);
        await AssertCheapAsync<LabelFeatureWriter>(
            _ => LabelFeatureWriter.GetDeltasAsync(connection, [.. payments.Select(PaymentVector.ToEvent)], default));
    }

    [Fact]
    public Task Baselines_are_learned_from_a_sample() =>
        AssertCheapAsync<BaselineStore>(store => store.LearnAsync(_now.AddDays(28), default));

    [Fact]
    public async Task Deciding_a_payment_does_not_scan_other_payments()
    {
        await RefreshCachesAsync();

        // A customer on no list, one on a list (twice), and one in a ring whose customers have open alerts.
        foreach (var (number, customer) in new[] { Many * 3 / 2, 39, 39, (2 * Many) - 1 }.Index())
        {
            var payment = FraudFixture.Payment($"next-{number}", $"c{customer}", $"d{customer / 2}", _now);
            await AssertCheapAsync<FraudEngine>(
                decisions => decisions.DecideAsync(payment, Arrival.Request, default), $"payment of c{customer}");
        }

        var seen = PaymentVector.ToEvent(FraudFixture.Payment("seen", "c39", "d39", _now));
        await AssertCheapAsync<FeatureWriter>(writer => writer.RecordAsync(Guid.NewGuid(), [seen], default));
        await AssertCheapAsync<RescreeningStore>(queue => queue.ReadDueAsync(default));
        var verdict = new CaseCommand { Action = CaseAction.Close, Outcome = Outcome.FalsePositive };
        await AssertCheapAsync<CaseStore>(
            cases => cases.ApplyAsync(
                GetId((2 * Many) - 99), verdict, new ExpectedVersion(null, false), "anna", default));
    }

    [Fact]
    public async Task A_customer_is_erased_without_reading_the_others()
    {
        await RefreshCachesAsync();

        // The table holds only recent changes, and an erasure empties it.
        await RunAsync("truncate recent_changes");
        await RunAsync("update cases set dedup_base = 'customer:b' || position || '|é' where position < 20");
        var erased = new CustomerErased
        {
            EventId = Guid.NewGuid(),
            CustomerId = $"c{Many + 1}",
            AnonymousIds = ["b1"],
            SharedBrowsers = new SharedTablet("b2", DateTimeOffset.UtcNow).AnnErased.SharedBrowsers,
            RequestedAt = _now,
            PartitionKey = "c",
        };
        await AssertCheapAsync<MergeStore>(merges => merges.MergeAsync("c2", "c3", default));
        await AssertCheapAsync<CustomerExportStore>(exports => exports.ExportAsync(new(erased.CustomerId), default));
        await AssertCheapAsync<LegalHoldStore>(
            holds => holds.AddAsync(new(FinishedAt: null), new(erased.CustomerId), default));
        await AssertCheapAsync<NpgsqlDataSource>(data => BuyerReader.FindBuyers(new("hash", "order"), data, default));
        await AssertCheapAsync<ErasureStore>(erasure => erasure.EraseAsync(erased, default));

        Assert.Equal(
            [1], await Database.QueryAsync<long>("select position from cases where dedup_base is null", null, default));
    }

    private static void Add(WebApplicationBuilder builder)
    {
        builder.Configuration["Shop:BaseCurrency"] = "GBP";
        builder.Configuration["Fraud:Rings:MinCampaignCustomers"] = "2";
        builder.AddFraud();
    }

    // Returns the id of the alert that payment p1, p3, … raised, which is also the id of its case.
    private static Guid GetId(int number) => new($"{number:x32}");

    // Loads the in-memory caches that decisions need.
    private async Task RefreshCachesAsync()
    {
        foreach (var cache in Get<IEnumerable<IHostedService>>()
            .Where(one => one is GenerationWatch or CurrentRules or CurrentModels))
        {
            await cache.StartAsync(default);
            await cache.StopAsync(default);
        }
    }

    // Forces generic plans, which PostgreSQL may otherwise choose only after several calls.
    private async Task ForceGenericPlansAsync()
    {
        await RunAsync("""
            do $$ begin
                execute format('alter database %I set plan_cache_mode = force_generic_plan', current_database());
            end $$
            """);
        Database.Clear();
    }

    // Checks the first page and one in the middle.
    private async Task AssertPagesAsync<TStore>(Func<TStore, long, Task> read, object what)
        where TStore : notnull
    {
        await AssertCheapAsync<TStore>(store => read(store, 0), $"{what}");
        await AssertCheapAsync<TStore>(store => read(store, Many / 2), $"{what}");
    }
}
