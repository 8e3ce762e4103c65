using Ecom.Contracts.Customers;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Profiles;
using Ecom.IntegrationTests.Fraud;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

public sealed class DisputeTests(Backends backends) : ProfilingFixture(backends)
{
    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();

    [Fact]
    public async Task Disputed_money_is_subtracted_once_and_follows_its_order()
    {
        using var client = Service.CreateClient("admin");
        await PublishAsync(Outcome("guest", 100) with { CustomerId = null, IsFraud = true });
        await PublishAsync(Order("o-ann", "ann", _now, 100));
        await PublishAsync(Order("o-other", "ann", _now, 40));
        await PublishAsync(Order("o-kept", "ann", _now, 7));
        await PublishAsync(Refund("r", "o-ann", "ann", _now, 30));
        await ConsumedAsync();
        await PublishAsync(Outcome("ann", 100));
        await PublishAsync(Outcome("ann", 40) with { PaymentId = "without-order", OrderId = null });
        await PublishAsync(Order("o-guest", null, _now, 100, browser: "tablet"));
        await PublishAsync(Identified("eve", "GB", _now, "tablet"));
        Consent consent = new() { Purpose = "marketing", Granted = true, At = _now };
        await PublishAsync(Identified("ann", "GB", _now) with { Consents = [consent] });
        await SettleAsync();

        Assert.Equal(("3000 11000 false", "0 10000 true"), (await ReadAsync("ann"), await ReadAsync("eve")));
        Assert.Equal(700, (long)(await client.CallAsync("GET reports/segments"))[0]!["spent"]!);
        var preview = await client.CallAsync(
            "POST audiences/preview", new { purpose = "marketing", condition = "refunded == 3000 and spent == 700" });
        Assert.Equal(700, (long)Assert.Single(preview["sample"]!.AsArray())!["spent"]!);
        Assert.Single((await client.CallAsync("GET customers/eve/export"))["paymentOutcomes"]!.AsArray());

        await PublishAsync(Identified("new", "GB", _now) with { MergedId = "ann" });
        await ConsumedAsync();
        await PublishAsync(Erased("new", _now));
        await PublishAsync(Erased("eve", _now, "tablet"));
        await ConsumedAsync();
        await PublishAsync(Outcome("eve", 1));
        await ConsumedAsync();
        Assert.Equal((0, 0), (await CountAsync("payment_outcomes"), await CountAsync("known_fraud")));

        async Task<string> ReadAsync(string customer)
        {
            var profile = await client.CallAsync($"GET customers/{customer}/profile");
            return $"{profile["refunded"]} {profile["disputed"]} {profile["isKnownFraud"]}";
        }
    }

    [Fact]
    public async Task Known_fraud_leaves_every_list_until_it_is_reversed()
    {
        using var client = Service.CreateClient("admin");
        await PromoteAsync("purchases", 1, PredictionTests.Learn(_now.ToUnixTimeMilliseconds()));
        await SettleAsync();
        Assert.Equal(1, await CountAsync("scorings where model_version = 1"));
        foreach (var (customer, pounds) in new[] { ("eve", 900), ("held", 800), ("ann", 200), ("bob", 2) })
        {
            Consent consent = new() { Purpose = "marketing", Granted = customer != "bob", At = _now };
            await PublishAsync(Identified(customer, "GB", _now) with { Consents = [consent] });
            await PublishAsync(Order($"o-{customer}", customer, _now.AddDays(-20), pounds));
        }

        await SettleAsync();
        await client.CallAsync(
            "POST audiences", new { name = "Buyers", purpose = "marketing", condition = "orders >= 1" }, 201);
        await SettleAsync();
        Assert.Equal(1, await CountAsync("audiences where filled_at is not null"));
        var audience = (await client.CallAsync("GET audiences"))["items"]![0]!;
        var fraud = Outcome("eve", 900) with { IsFraud = true };
        await PublishAsync(fraud);
        await PublishAsync(Outcome("ann", 5));
        await PublishAsync(Order("o-again", "ann", _now.AddDays(-19)));
        await PublishAsync(Outcome("again", 0) with { CustomerId = "ann", IsSuspected = true });
        await PublishAsync(Outcome("held", 0) with { IsSuspected = true });
        await SettleAsync();

        Assert.Equal("ann bob held", await ListAsync("predictions"));
        Assert.Equal("ann bob held", await ListAsync("customers?sort=-atRisk"));
        Assert.Equal("ann bob held", await ListAsync("customers/export?sort=id"));
        Assert.Equal("ann held", await ListAsync("predictions?purpose=marketing"));
        Assert.Matches(@"(?is)\nann,[^\n]*true.*\nbob,[^\n]*false,false", await ReadAsync("predictions?format=csv"));
        Assert.DoesNotMatch(@"\beve\b", await ReadAsync($"audiences/{audience["audienceId"]}/export"));

        await PublishAsync(fraud with { Version = 2, IsFraud = false });
        await ConsumedAsync();
        await PublishAsync(fraud);
        await DrainAsync();
        Assert.Equal("ann bob eve held", await ListAsync("predictions"));
        Assert.Equal("fraud", Assert.Single(Moves.OfType<CustomerLeftAudience>()).Cause);
        Assert.Equal("fraud", Assert.Single(Moves.OfType<CustomerEnteredAudience>()).Cause);

        Task<string> ReadAsync(string path) => client.GetStringAsync($"/v1/{path}");

        async Task<string> ListAsync(string path) =>
            string.Join(' ', (await client.CallAsync($"GET {path}")).AsArray().Select(row => row!["customerId"]));
    }

    private PaymentOutcomeChanged Outcome(string customer, long pounds) => new()
    {
        PaymentId = $"p-{customer}",
        Version = 1,
        OrderId = $"o-{customer}",
        CustomerId = customer,
        IsFraud = false,
        Disputed = pounds == 0 ? null : Order("", null, _now, pounds).Total,
        ChangedAt = _now,
        PartitionKey = customer,
    };
}
