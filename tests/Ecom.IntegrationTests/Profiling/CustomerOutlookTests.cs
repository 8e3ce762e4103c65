using System.Text.Json.Nodes;
using Ecom.Client;
using Ecom.Contracts;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Profiling.Predictions;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Tests reasons, first orders, margins, and how segments follow predictions.</summary>
public sealed class CustomerOutlookTests : ProfilingFixture
{
    private static readonly byte[] _purchases = PredictionTests.Learn(Now.ToUnixTimeMilliseconds());
    private static readonly byte[] _segments = """
        {"Scaling":{"Means":[3,1.2,8],"Deviations":[1,0.6,1]},"NewDays":30,"LapsedDays":31,"Choices":[],
         "Segments":[{"Name":"New","Centroid":[0,0,0],"Customers":1}]}
        """u8.ToArray();

    private readonly ShiftedClock _clock = new();

    public CustomerOutlookTests(Backends backends)
        : base(backends) => _clock.Advance(Now - _clock.GetUtcNow());

    protected override TimeProvider Clock => _clock;

    [Fact]
    public async Task Segments_follow_predictions_visits_and_refunds()
    {
        for (var week = 0; week < 12; week++)
        {
            await PublishAsync(Order($"a{week}", "ann", Now.AddDays(-1 - (7 * week))));
            await PublishAsync(Order($"b{week}", "bob", Now.AddDays(-120 - (7 * week))));
            await PublishAsync(Order($"c{week}", "cat", Now.AddDays(-1 - (7 * week))));
        }

        await PublishAsync(Refund("r", "unknown", "cat", Now, pounds: 120));
        await PromoteModelsAsync();
        await ExpectAsync(("ann", "Champions"), ("bob", "At risk"), ("cat", "Need attention"));
        Assert.Equal(0, (long?)(await GetAsync("customers/cat/profile"))["predictions"]!["atRisk"]);
        Assert.Contains("\"Lost\"", (string?)(await PreviewAsync("segment == \"Lost\""))["notes"]!.AsArray()[0]);

        await PublishAsync(Visit("bob", Now.AddHours(-1)));
        await ExpectAsync(("bob", "Need attention"));
        var moves = (await GetAsync("reports/movements")).AsArray();
        Assert.Equal("Need attention", (string?)moves.Single(move => (string?)move!["from"] == "At risk")!["to"]);

        // No event arrives, so only the scoring pass can move them.
        _clock.Advance(TimeSpan.FromDays(100));
        await ExpectAsync(("ann", "Need attention"), ("bob", "At risk"));
        await Eventually.BeTrueAsync(() => Task.FromResult(Assigned.SelectMany(message => message.Customers)
            .Any(one => one is { CustomerId: "ann", Segment: "Need attention" })));
    }

    [Fact]
    public async Task Customers_without_an_order_get_a_probability_but_are_not_at_risk()
    {
        Consent[] consents = [new() { Purpose = "marketing", Granted = true, At = Now.AddDays(-50) }];
        await PublishAsync(Identified("ann", null, Now.AddDays(-50), "b1") with { Consents = consents });
        await PublishAsync(Identified("bob", null, Now.AddDays(-50)) with { Consents = consents });
        await PublishAsync(Visit(null, Now.AddHours(-1), browser: "b1"));
        await PublishAsync(Identified("cat", null, Now.AddDays(-9)) with { RegisteredAt = Now.AddDays(-80) });
        await PublishAsync(Order("c1", "cat", Now.AddDays(-9)));
        await SettleAsync();

        var customers = new CustomerClient(Service.CreateClient("read"));
        var (ann, bob) = (await customers.GetPredictionsAsync("ann"), await customers.GetPredictionsAsync("bob"));
        Assert.InRange(bob.BuysWithin30Days, 0.005, ann.BuysWithin30Days / 5);
        Assert.Equal("Added a product to the cart less than a day ago.", ann.Reasons[0].Text);
        Assert.Contains("Has been known for 50 days without a purchase.", bob.Reasons.Select(one => one.Text));
        Assert.Equal(1, (int?)(await PreviewAsync("buys_30_days > 0.1"))["size"]);
        Assert.Equal(0, (int?)(await PreviewAsync("leaves > 0.5 or active < 0.5"))["size"]);
        Assert.DoesNotContain((await GetAsync("predictions")).AsArray(), one => (string?)one!["customerId"] != "cat");
        Assert.Contains(
            ann.Reasons[0].Text!, await Service.CreateClient("privacy").GetStringAsync("/v1/customers/ann/export"));

        var sample = await Service.Services.GetRequiredService<ProspectReader>().SampleAsync(Now, default);
        var buyer = Assert.Single(sample, one => one.FirstOrderMs is not null);
        Assert.Equal(buyer.FirstOrderMs, buyer.KnownMs);
    }

    [Fact]
    public async Task The_margin_follows_the_purchases_of_a_customer_once_their_cost_is_known()
    {
        await PublishAsync(Order("a", "ann", Now.AddDays(-2), 120, products: "tea") with { Tax = Pence(2_000) });
        var order = Order("b", "bob", Now.AddDays(-2), 80, products: "jam");
        await PublishAsync(order with { Lines = [order.Lines[0] with { Cost = Pence(6_000) }] });
        await PromoteModelsAsync();
        await ExpectRateAsync("bob", 0.25);
        Assert.Null((await GetAsync("customers/ann/lifetime"))["margin"]);

        await PublishAsync(new ProductChanged
        {
            EventId = Guid.NewGuid(),
            ProductId = "tea",
            Version = 1,
            Name = "Tea",
            Cost = Pence(4_000),
            ChangedAt = Now,
            ReceivedAt = Now,
            PartitionKey = "tea",
        });
        await SettleAsync();
        _clock.Advance(TimeSpan.FromHours(2));

        // The shop earns 80 of 200, and its rate counts as two orders.
        await ExpectRateAsync("ann", (0.5 + 0.4 + 0.4) / 3);
        await ExpectRateAsync("bob", (0.25 + 0.4 + 0.4) / 3);

        Task ExpectRateAsync(string customer, double rate) => Eventually.ReadAsync(
            async () => (await GetAsync($"customers/{customer}/profile"))["predictions"],
            one => (double?)one?["lifetimeMargin"] - (rate * (double?)one?["lifetimeValue"]) is > -1 and < 1);
    }

    private async Task PromoteModelsAsync()
    {
        await SettleAsync();
        await PromoteAsync("segments", 1, _segments);
        await PromoteAsync("purchases", 1, _purchases);
        await SettleAsync();
        Assert.Equal(1, await CountAsync("scorings where model_version = 1"));
    }

    private async Task ExpectAsync(params (string Customer, string Segment)[] expected)
    {
        foreach (var (customer, segment) in expected)
        {
            await WaitForProfileAsync(customer, profile => profile.Segment == segment);
        }

        await SettleAsync();
    }

    private async Task<JsonNode> GetAsync(string path) =>
        (await Service.CreateClient("read").GetFromJsonAsync<JsonNode>($"/v1/{path}"))!;

    private async Task<JsonNode> PreviewAsync(string condition)
    {
        using var response = await Service.CreateClient("read")
            .PostAsJsonAsync("/v1/audiences/preview", new { purpose = "marketing", condition });
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!;
    }

    private static Money Pence(long amount) =>
        new() { Amount = amount, Currency = "GBP", BaseAmount = amount, BaseCurrency = "GBP" };
}
