using System.Net;
using System.Text.Json;
using Dapper;
using Ecom.Api.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Features.Payments;
using Ecom.Fraud.Features;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rings;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Compares the features that the service stores and serves with an offline computation.</summary>
public sealed class LiveFeatureTests(FraudFixture fixture) : IClassFixture<FraudFixture>
{
    // Fixed at quarter to the hour, so that half an hour later is always in another tile.
    private readonly DateTimeOffset _now = new DateTimeOffset(
        TimeProvider.System.GetUtcNow().Ticks / TimeSpan.TicksPerHour * TimeSpan.TicksPerHour, TimeSpan.Zero)
        .AddMinutes(-15);

    private readonly HttpClient _client = fixture.First.CreateClient(Scopes.Fraud);

    private FraudEngine Engine => fixture.First.Services.GetRequiredService<FraudEngine>();

    private LabelStore Labels => fixture.First.Services.GetRequiredService<LabelStore>();

    [Fact]
    public async Task Served_vectors_equal_replayed_ones_exactly_and_a_lost_payment_is_detected()
    {
        var (complete, incomplete) = (new FeatureMemory(FraudFeatures.Set), new FeatureMemory(FraudFeatures.Set));
        var (options, rings) = (new RingOptions(), new RingMemory(new RingOptions()));
        var (differing, differingIfLost, counted) = (0, 0, new ShopEvent[40]);
        await fixture.First.Services.GetRequiredService<OnlineFeatures>()
            .RemoveAsync([new EntityKey(EntityKind.Shop, ShopEvent.Shop)], CancellationToken.None);
        for (var i = 0; i < 40; i++)
        {
            var payment = Payment("live", i);
            var decision = await Engine.DecideAsync(payment, Arrival.Request, CancellationToken.None);
            var shopEvent = PaymentVector.ToEvent(payment);
            var plan = RingPayment.From(payment, options) is { } tied ? rings.Add(tied) : null;
            var ring = RingFeatures.Compute(plan, options.Window);
            differing += Same(decision.Vector, Replayed(complete, shopEvent, ring)) ? 0 : 1;
            differingIfLost += Same(decision.Vector, Replayed(incomplete, shopEvent, ring)) ? 0 : 1;
            counted[i] = shopEvent = decision.ToCounted(shopEvent);
            complete.Add(shopEvent);
            if (i != 5)
            {
                incomplete.Add(shopEvent);
            }

            if (i % 4 == 3)
            {
                var label = new NewLabel(
                    Guid.NewGuid(), $"live-{i - 2}", i % 8 == 3, "analyst", null, payment.AttemptedAt.AddMinutes(5));
                await Labels.RecordAsync(label, CancellationToken.None);
                await CountedAsync(label.PaymentId);
                var known = PaymentVector.ToLabelEvent(counted[i - 2], label.Fraud, label.KnownAt);
                complete.Add(known);
                incomplete.Add(known);
            }
        }

        Assert.Equal(0, differing);
        Assert.InRange(differingIfLost, 1, 39);
    }

    [Fact]
    public async Task Interleaved_triple_delivery_leaves_the_counters_of_a_single_replay()
    {
        var payments = Enumerable.Range(0, 16).Select(i => Payment("aba", i)).ToArray();
        var disputes = Enumerable.Range(0, 5).Select(i => new PaymentDisputed
        {
            EventId = Guid.NewGuid(),
            PaymentId = payments[3 * i].PaymentId,
            Reason = i == 4 ? "product_not_received" : "fraudulent",
            DisputedAt = _now.AddMinutes(-i),
            ReceivedAt = _now,
            PartitionKey = payments[3 * i].PaymentId,
        }).ToArray();
        for (var i = 0; i < payments.Length; i++)
        {
            // Delivers in the order A, B, A, with disputes both before and after their payments.
            foreach (var at in new[] { i, (i + 1) % payments.Length, i })
            {
                await fixture.PublishAsync(payments[at].EventId, payments[at]);
                await fixture.PublishAsync(disputes[at % 5].EventId, disputes[at % 5]);
            }
        }

        await Eventually.BeTrueAsync(async () => await ScalarAsync("""
            select count(*) from decisions
            where payment_id like 'aba-%' and payment_id not in (select payment_id from uncounted)
            """) == 16
            && await ScalarAsync("select count(*) from labels where payment_id like 'aba-%' and counted") == 5);
        var memory = new FeatureMemory(FraudFeatures.Set);
        foreach (var payment in payments)
        {
            var decision = await Engine.DecideAsync(payment, Arrival.Request, CancellationToken.None);
            var counted = decision.ToCounted(PaymentVector.ToEvent(payment));
            memory.Add(counted);
            foreach (var dispute in disputes.Where(one => one.PaymentId == payment.PaymentId))
            {
                memory.Add(PaymentVector.ToLabelEvent(counted, dispute.Reason == "fraudulent", dispute.DisputedAt));
            }
        }

        var store = fixture.Second.Services.GetRequiredService<OnlineFeatures>().Active;
        // The shop entity includes the payments of all tests.
        var entities = payments.Select(PaymentVector.ToEvent).SelectMany(PaymentVector.GetEntities).Distinct()
            .Where(entity => entity.Kind != EntityKind.Shop && memory.Find(entity) is not null).ToArray();
        Assert.True(entities.Length > 15);
        foreach (var entity in entities)
        {
            var stored = await store.ReadStoredAsync(entity, CancellationToken.None);
            Assert.Equal(
                new SortedDictionary<string, string>(memory.Find(entity)!.Fields().ToDictionary()),
                new SortedDictionary<string, string>(stored.Fields().ToDictionary()));
        }
    }

    [Fact]
    public async Task A_label_counts_once_from_its_arrival_even_if_repeated()
    {
        await Engine.DecideAsync(Payment("once", 0), Arrival.Request, CancellationToken.None);
        var label = new LabelRequest
        {
            LabelId = Guid.NewGuid(),
            PaymentId = "once-0",
            Fraud = true,
            KnownAt = Payment("once", 1).AttemptedAt.AddMinutes(30),
        };
        Assert.Equal(HttpStatusCode.Accepted, await PostAsync(label));
        Assert.Equal(HttpStatusCode.Accepted, await PostAsync(label));
        Assert.Equal(HttpStatusCode.Accepted, await PostAsync(label with { LabelId = Guid.NewGuid() }));
        await CountedAsync("once-0");

        var before = await Engine.DecideAsync(Payment("once", 1), Arrival.Request, CancellationToken.None);
        var after = await Engine.DecideAsync(Payment("once", 2), Arrival.Request, CancellationToken.None);

        Assert.Equal((0, 0), (before.Vector["terminal_frauds_7d"], before.Vector["customer_frauds_7d"]));
        foreach (var name in new[]
        {
            "terminal_frauds_7d", "terminal_labels_7d", "customer_frauds_7d", "card_frauds_30d", "device_frauds_30d",
            "ip_frauds_30d", "address_frauds_30d", "email_domain_frauds_7d",
        })
        {
            Assert.Equal(1, after.Vector[name]);
        }
    }

    [Fact]
    public async Task A_retracted_fraud_label_does_not_count_until_it_is_reinstated()
    {
        await Engine.DecideAsync(Payment("wrong", 0), Arrival.Request, CancellationToken.None);
        var counts = new List<double?>();
        foreach (var (at, fraud) in new[] { (1, true), (2, false), (3, true) })
        {
            Assert.Equal(HttpStatusCode.Accepted, await PostAsync(new LabelRequest
            {
                PaymentId = "wrong-0", Fraud = fraud, KnownAt = Payment("wrong", at).AttemptedAt,
            }));
            await CountedAsync("wrong-0");
            var next = await Engine.DecideAsync(
                Payment("wrong", 0) with { PaymentId = $"wrong-next-{at}", AttemptedAt = _now.AddMinutes(at) },
                Arrival.Request,
                CancellationToken.None);
            counts.Add(next.Vector["card_frauds_30d"]);
        }

        Assert.Equal([1, 0, 1], counts);
    }

    [Theory]
    [InlineData("late", false, new[] { 3, 2 })]
    [InlineData("acquitted-twice", false, new[] { 1, 3, 2 })]
    [InlineData("confirmed-twice", true, new[] { 1, 3, 2 })]
    public async Task The_newest_label_wins_when_an_older_one_arrives_late(string who, bool fraud, int[] minutes)
    {
        await Engine.DecideAsync(Payment(who, 0), Arrival.Request, CancellationToken.None);
        foreach (var at in minutes)
        {
            await PostAsync(new LabelRequest
            {
                PaymentId = $"{who}-0", Fraud = at == 2 ? !fraud : fraud, KnownAt = Payment(who, at).AttemptedAt,
            });
            await CountedAsync($"{who}-0");
        }

        var next = await Engine.DecideAsync(
            Payment(who, 0) with { PaymentId = $"{who}-next", AttemptedAt = _now.AddMinutes(4) },
            Arrival.Request,
            CancellationToken.None);
        Assert.Equal(fraud ? 1 : 0, next.Vector["card_frauds_30d"]);
    }

    [Fact]
    public async Task A_label_of_an_unknown_payment_waits_for_it()
    {
        Assert.Equal(HttpStatusCode.Accepted, await PostAsync(new LabelRequest
        {
            PaymentId = "wait-0",
            Fraud = true,
            KnownAt = Payment("wait", 0).AttemptedAt.AddHours(1),
        }));
        await JobCycle.RunAsync<LabelJob>(fixture.First, fixture.Second);
        Assert.Equal(
            1, await ScalarAsync("select count(*) from labels where payment_id = 'wait-0' and counted is null"));

        await Engine.DecideAsync(Payment("wait", 0), Arrival.Request, CancellationToken.None);
        await CountedAsync("wait-0");

        var next = await Engine.DecideAsync(Payment("wait", 2), Arrival.Request, CancellationToken.None);
        Assert.Equal(1, next.Vector["device_frauds_30d"]);
    }

    [Fact]
    public async Task An_old_payment_that_nobody_disputed_becomes_genuine_once()
    {
        foreach (var i in new[] { 0, 1 })
        {
            await Engine.DecideAsync(
                Payment("old", i) with { AttemptedAt = _now.AddDays(-40) }, Arrival.Request, CancellationToken.None);
        }

        await Labels.RecordAsync(
            new NewLabel(Guid.NewGuid(), "old-1", true, "analyst", null, _now), CancellationToken.None);
        Assert.Equal(0, await Labels.MatureAsync(TimeSpan.FromDays(30), 100, CancellationToken.None));
        await ExecuteAsync(
            "update decisions set decided_at = now() - interval '2 hours' where payment_id like 'old-%'");

        // The service's own job may get there first.
        await Labels.MatureAsync(TimeSpan.FromDays(30), 100, CancellationToken.None);
        await Eventually.BeTrueAsync(async () => await ScalarAsync(
            "select count(*) from decisions where matured and payment_id like 'old-%'") == 2);
        Assert.Equal(0, await Labels.MatureAsync(TimeSpan.FromDays(30), 100, CancellationToken.None));
        await CountedAsync("old-0");

        var label = (await _client.GetFromJsonAsync<Page<Label>>("/v1/labels?limit=500"))!.Items
            .Single(label => label.PaymentId == "old-0");
        Assert.Equal((false, "maturity", _now.AddDays(-10)), (label.Fraud, label.Source, label.KnownAt));
        var next = await Engine.DecideAsync(
            Payment("old", 2) with { AttemptedAt = _now }, Arrival.Request, CancellationToken.None);
        Assert.Equal(10 * 86_400, next.Vector["terminal_since_cleared_365d"]!.Value, 1.0);
    }

    [Fact]
    public async Task An_invalid_label_is_explained()
    {
        using var response = await _client.PostAsJsonAsync(
            "/v1/labels", new LabelRequest { PaymentId = "", KnownAt = _now.AddDays(1) });

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        var errors = (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("errors");
        Assert.Equal(
            ["fraud", "knownAt", "paymentId"], errors.EnumerateObject().Select(error => error.Name).Order());
    }

    [Fact]
    public async Task A_label_dated_before_its_payment_is_rejected()
    {
        var payment = Payment("early", 0);
        await Engine.DecideAsync(payment, Arrival.Request, CancellationToken.None);
        var label = new LabelRequest { PaymentId = payment.PaymentId, Fraud = true };

        foreach (var at in new[] { payment.AttemptedAt.AddSeconds(-1), new(1999, 12, 31, 0, 0, 0, TimeSpan.Zero) })
        {
            Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(label with { KnownAt = at }));
        }

        Assert.Equal(HttpStatusCode.Accepted, await PostAsync(label with { KnownAt = payment.AttemptedAt }));
    }

    [Theory]
    [InlineData("""{"paymentId":"bad","amount":-5,"currency":"GBP"}""", "amount")]
    [InlineData("""{"paymentId":"bad","amount":5,"currency":"pounds"}""", "currency")]
    [InlineData("""{"paymentId":"bad","amount":5,"baseAmount":5,"currency":"QQQ"}""", "currency")]
    [InlineData("""{"paymentId":"  ","amount":5,"currency":"GBP"}""", "paymentId")]
    [InlineData("""{"paymentId":"bad","currency":"GBP"}""", "amount")]
    public async Task An_invalid_payment_is_rejected_and_not_stored(string body, string field)
    {
        using var content = new StringContent(body, System.Text.Encoding.UTF8, "application/json");
        using var response = await _client.PostAsync("/v1/assess", content);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        var errors = (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("errors");
        Assert.True(errors.TryGetProperty(field, out _));
        Assert.Equal(0, await ScalarAsync("select count(*) from decisions where payment_id = 'bad'"));
    }

    [Fact]
    public async Task A_payment_without_device_card_and_customer_is_decided_on_what_is_known()
    {
        var payment = Payment("bare", 0) with
        {
            CustomerId = null,
            CardHash = null,
            TerminalId = null,
            Source = new() { IpHash = "bare-ip" },
        };

        var vector = (await Engine.DecideAsync(payment, Arrival.Request, CancellationToken.None)).Vector;

        Assert.All(vector.Where(pair => pair.Key.StartsWith("device_", StringComparison.Ordinal)
            || pair.Key.StartsWith("terminal_", StringComparison.Ordinal)), pair => Assert.Null(pair.Value));
        Assert.Equal((0, 1), (vector["ip_payments_1h"], vector["customer_is_new"]));
    }

    // Creates payments an hour apart, from few distinct entities so that they overlap.
    private PaymentAttempted Payment(string name, int i) =>
        FraudFixture.Payment($"{name}-{i}", $"{name}-c{i % 3}", $"{name}-d{i % 2}", _now.AddHours(i - 48)) with
        {
            EventId = PaymentIds.Scored($"{name} {i}"),
            CustomerId = i % 7 == 6 ? null : $"{name}-c{(i < 3 ? 0 : i % 3)}",
            CardHash = $"{name}-card{(i < 3 ? 0 : i % 4)}",
            CardCountry = i % 2 == 0 ? "GB" : "FR",
            BillingCountry = "GB",
            ShippingCountry = i % 5 == 0 ? "FR" : "GB",
            BillingAddressHash = $"{name}-home",
            ShippingAddressHash = i % 4 == 3 ? $"{name}-away" : $"{name}-home",
            EmailDomain = $"{name}.example",
            TerminalId = $"{name}-t",
            MailboxHash = $"{name}-mailbox{i % 2}",
            PhoneHash = $"{name}-phone",
            CardBin = name,
            Succeeded = i % 3 == 2 ? false : null,
            Source = new()
            {
                DeviceId = $"{name}-d{(i < 3 ? 0 : i % 2)}",
                IpHash = $"{name}-ip{(i < 3 ? 0 : i % 3)}",
                IpNetworkHash = $"{name}-net",
                IpCountry = i % 6 == 5 ? "BR" : "GB",
            },
        };

    private static IReadOnlyDictionary<string, double?> Replayed(
        FeatureMemory memory, ShopEvent payment, double[] ring) =>
        PaymentVector.Compute(
            payment, [.. PaymentVector.GetEntities(payment).Select(memory.Find).OfType<EntityState>()], ring);

    private static bool Same(IReadOnlyDictionary<string, double?> left, IReadOnlyDictionary<string, double?> right) =>
        left.Count == right.Count && left.All(pair => Bits(pair.Value) == Bits(right[pair.Key]));

    private static long? Bits(double? value) => value is { } number ? BitConverter.DoubleToInt64Bits(number) : null;

    private Task CountedAsync(string paymentId) => Eventually.BeTrueAsync(async () => await ScalarAsync($"""
        select count(*) from labels where payment_id = '{paymentId}' and counted is null
        """) == 0);

    private async Task<HttpStatusCode> PostAsync(LabelRequest label)
    {
        using var response = await _client.PostAsJsonAsync("/v1/labels", label);
        return response.StatusCode;
    }

    private async Task ExecuteAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(fixture.Database.ConnectionString);
        await connection.ExecuteAsync(sql);
    }

    private async Task<long> ScalarAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(fixture.Database.ConnectionString);
        return await connection.QuerySingleAsync<long>(sql);
    }
}
