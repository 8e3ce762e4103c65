using Ecom.Api.Fraud;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Features.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Privacy;
using Ecom.Fraud.Recovery;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Tests what the counts, known frauds and baselines store in Redis and PostgreSQL.</summary>
[Collection(nameof(DefaultFixture))]
public sealed class SignalStateTests(DefaultFixture fixture)
{
    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();

    private RedisFeatureStore Store => Get<OnlineFeatures>().Active;

    private IDatabase Redis => Get<IConnectionMultiplexer>().GetDatabase();

    [Fact]
    public async Task A_stolen_card_outlives_its_other_state_and_a_rebuild()
    {
        await PayAsync(Payment("stolen", 0, days: 800));
        await LabelAsync("stolen-0", fraud: true, days: 790);
        var (card, rebuilt) = (new EntityKey(EntityKind.StolenCard, "card-stolen"), Store.InGeneration(90));
        await Get<GenerationWriter>().FillAsync(rebuilt, ["stolen-0"], default);
        await Store.RemoveAsync([card with { Kind = EntityKind.Card }], default);

        Assert.Equal(790, (await PayAsync(Payment("stolen", 1))).Vector["card_fraud_age_days"]);
        Assert.True(await Redis.KeyTimeToLiveAsync(rebuilt.GetKey(card)) > TimeSpan.FromDays(30_000));
        await LabelAsync("stolen-0", fraud: false, days: 1);
        Assert.Equal(0, (await PayAsync(Payment("stolen", 2))).Vector["card_known_frauds"]);
    }

    [Fact]
    public async Task A_rebuild_gives_the_same_state_after_late_checks_and_orders()
    {
        var late = Payment("late", 1) with { OrderId = null };
        await PayAsync(Payment("late", 0, days: 40) with { GiftCards = late.Amount });
        await PayAsync(late);
        await PayAsync(late with { Succeeded = false });
        await PayAsync(late with { CodeCheck = "mismatch", OrderId = "reported-late" });
        var vector = (await PayAsync(Payment("late", 2))).Vector;
        var rebuilt = Store.InGeneration(91);

        await Get<GenerationWriter>().FillAsync(rebuilt, ["late-0", "late-1", "late-2"], default);

        Assert.Equal((1, 1), (vector["phone_failures_1h"], vector["phone_failed_checks_1h"]));
        foreach (var entity in GetEntities(late).Where(entity => entity.Kind != EntityKind.Shop))
        {
            Assert.Equal(await ReadAsync(Store, entity), await ReadAsync(rebuilt, entity));
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_decline_as_stolen_counts_against_the_next_card_and_survives_a_rebuild(bool isLate)
    {
        var (first, rebuilt) = (Payment($"reported{isLate}", 0), Store.InGeneration(92));
        if (isLate)
        {
            await PayAsync(first with { Succeeded = false });
        }

        await PayAsync(first with { Succeeded = false, DeclineCode = "stolen_card" });
        var next = await PayAsync(Payment($"reported{isLate}", 1) with { CardHash = $"next{isLate}" });
        await Get<GenerationWriter>().FillAsync(rebuilt, [first.PaymentId, next.PaymentId], default);

        var mailbox = new EntityKey(EntityKind.Email, first.MailboxHash!);
        Assert.Equal(1, next.Vector["mailbox_fraud_declines"]);
        Assert.Equal(await ReadAsync(Store, mailbox), await ReadAsync(rebuilt, mailbox));
    }

    [Fact]
    public async Task An_erasure_leaves_no_account_mailbox_phone_address_or_order_in_shared_counts()
    {
        var payment = Payment("erased", 0) with { CardHash = "shared", Source = new() { DeviceId = "shared" } };
        await PayAsync(payment with { CodeCheck = "mismatch" });
        await PayAsync(payment with { PaymentId = "erased-1", CustomerId = null, AnonymousId = "erased-browser" });

        await Get<ErasureStore>().EraseAsync(
            new CustomerErased
            {
                EventId = Guid.NewGuid(),
                CustomerId = "erased",
                AnonymousIds = ["erased-browser"],
                RequestedAt = _now.AddDays(-29), // Open cases are kept for four weeks.
                PartitionKey = "erased",
            },
            default);

        Assert.False(await Redis.KeyExistsAsync(Store.GetKey(new EntityKey(EntityKind.Phone, "erased-phone"))));
        foreach (var entity in GetEntities(payment))
        {
            Assert.DoesNotContain("erased", await ReadAsync(Store, entity), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task The_state_of_a_card_range_is_bounded()
    {
        var range = new EntityKey(EntityKind.CardRange, "400000");
        var deltas = Enumerable.Range(0, 500)
            .Select(at => PaymentVector.ToEvent(Payment($"range{at}", 0, (500 - at) / 1e6) with { CardBin = range.Id }))
            .SelectMany(payment => FraudFeatures.Set.Fold(payment.Id, [payment]));

        await Store.ApplyAsync([.. deltas.Where(delta => delta.Entity == range)], default);

        Assert.InRange(await Redis.HashLengthAsync(Store.GetKey(range)), 75, 250);
    }

    [Fact]
    public async Task Baselines_are_learned_without_known_frauds_or_open_holds_and_reach_the_other_replica()
    {
        await Task.WhenAll(Enumerable.Range(0, 24).Select(at => PayAsync(Payment($"usual{at}", 0, 2 + (at / 10.0)))));
        await LabelAsync("usual0-0", fraud: true, days: 1);
        await PayAsync(Payment("open", 0, 3) with { ProviderRisk = "highest" });
        await PayAsync(Payment("cleared", 0, 3) with { ProviderRisk = "highest" });
        await LabelAsync("cleared-0", fraud: false, days: 1);
        await fixture.SettleAsync();

        await Get<BaselineStore>().LearnAsync(_now, default);
        await JobCycle.RunAsync<CurrentBaselines>(fixture.Second);

        using var client = fixture.Second.CreateClient(Scopes.Fraud);
        var baselines = await client.GetFromJsonAsync<BaselinesResponse>("/v1/baselines");
        Assert.Equal(24, baselines!.Payments);
        Assert.Equal(5_000, baselines.MedianAmount);
        Assert.Equal(2, baselines.Counts.Single(count => count.Feature == "mailbox_cards_1h_with_this").Limit);
    }

    private static IReadOnlyList<EntityKey> GetEntities(PaymentAttempted payment) =>
        PaymentVector.GetEntities(PaymentVector.ToEvent(payment));

    private static async Task<string> ReadAsync(RedisFeatureStore store, EntityKey entity) => string.Join(
        ' ', (await store.ReadStoredAsync(entity, default)).Fields().OrderBy(one => one.Key, StringComparer.Ordinal));

    private PaymentAttempted Payment(string name, int number, double days = 0) =>
        FraudFixture.Payment($"{name}-{number}", name, name, _now.AddDays(-days)) with
        {
            CardBin = name,
            EmailHash = $"{name}-email",
            MailboxHash = $"{name}-mailbox",
            PhoneHash = $"{name}-phone",
            ShippingAddressHash = $"{name}-street",
            NormalizedShippingAddressHash = $"{name}-st",
        };

    private async Task LabelAsync(string paymentId, bool fraud, int days)
    {
        await Get<LabelStore>().RecordAsync(
            new NewLabel(Guid.NewGuid(), paymentId, fraud, "analyst", null, _now.AddDays(-days)), default);
        await Get<LabelFeatureWriter>().CountAsync(0, 100, default);
    }

    private Task<Decision> PayAsync(PaymentAttempted payment) =>
        Get<FraudEngine>().DecideAsync(payment, Arrival.Request, default);

    private T Get<T>()
        where T : notnull => fixture.First.Services.GetRequiredService<T>();
}
