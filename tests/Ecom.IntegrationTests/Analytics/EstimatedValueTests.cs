using System.Net;
using Ecom.Contracts.Payments;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Forecasting;
using Ecom.IntegrationTests.Fraud;
using Ecom.Testing;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>Runs a fraud service that blocks payments from £100 and holds those of £90.</summary>
public sealed class AmountRulesFixture : FraudFixture
{
    protected override TimeProvider Clock { get; } = new SetClock(AnalyticsFixture.Now);

    protected override Dictionary<string, string?> Settings { get; } = new()
    {
        ["Fraud:Rules:large:When"] = "amount >= 10000",
        ["Fraud:Rules:large:Weight"] = "0.95",
        ["Fraud:Rules:large:Text"] = "Large.",
        ["Fraud:Rules:odd:When"] = "amount == 9000",
        ["Fraud:Rules:odd:Weight"] = "0.6",
        ["Fraud:Rules:odd:Text"] = "Odd.",
    };
}

/// <summary>Tests the estimates against the fraud and forecasting services.</summary>
public sealed class EstimatedValueTests(AnalyticsFixture analytics, AmountRulesFixture fraud)
    : AnalyticsTest(analytics), IClassFixture<AmountRulesFixture>
{
    // The start of 10 October in London.
    private static readonly DateTimeOffset _midnight = new(2026, 10, 9, 23, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task Stopped_fraud_counts_each_purchase_once_less_refused_good_orders()
    {
        // Fraud: one order tried three times, a retry with a new order, the same amount hours later, and a review.
        await ScreenAsync(true, Pay("same", 100, 10), Pay("same", 100, 12), Pay("same", 100, 600));
        await ScreenAsync(true, Pay("new", 200, 20, "n1"), Pay("new", 200, 25, "n2"), Pay("new", 200, 700, "n3"));
        await ScreenAsync(null, Pay("held", 90));
        await ScreenAsync(false, Pay("refused", 150), Pay("refused", 150, 601));
        await ScreenAsync(null, Pay("undecided", 1_000));

        // None of these counts on that day.
        await ScreenAsync(true, Pay("yesterday", 110, -2), Pay("yesterday", 110, 2));
        await ScreenAsync(true, Pay("bank", 120) with { Succeeded = false }, Pay("old", 130) with { Backfill = true });
        await ScreenAsync(true, Pay("slipped", 140), Pay("slipped", 20, 605), Pay("missed", 30));
        await ScreenAsync(false, Pay("released", 90), Pay("paid", 160) with { Succeeded = true });
        await ScreenAsync(null, Pay("disputed", 170));
        var dispute = new PaymentDisputed
        {
            EventId = Guid.NewGuid(),
            PaymentId = "disputed600",
            Reason = "fraudulent",
            DisputedAt = Now,
            ReceivedAt = Now,
            PartitionKey = "disputed",
        };
        await fraud.PublishAsync(dispute.EventId, dispute);

        // The shop refunds the held order as fraud, which does count.
        var refund = dispute with { EventId = Guid.NewGuid(), PaymentId = "held600", Status = "refunded" };
        await fraud.PublishAsync(refund.EventId, refund);
        await using var replica = await Analytics.ConnectAsync(("Fraud", fraud.First));

        var day = await Eventually.ReadAsync(
            async () => (await replica.ReadValueAsync("from=2026-10-10&to=2026-10-10")).Estimated,
            found => found.Note == "This leaves out 1 held or blocked purchase without a verdict.");

        Assert.Equal([59_000, -15_000], day.Items.Select(item => item.Amount));
        Assert.Equal(44_000, day.Amount);
        Assert.Equal(11_000, (await replica.ReadValueAsync("to=2026-10-09")).Estimated.Amount);
        Assert.Null((await replica.ReadValueAsync("to=2026-10-08")).Estimated.Amount);
        using var viewer = fraud.First.CreateClient(Scopes.View);
        Assert.Contains("\"fraudAmount\":70000", await viewer.GetStringAsync("/v1/results/stopped"));

        // One sitting with falling amounts, of which the bank declined the first, and one with an account per attempt.
        await ScreenAsync(true, Pay("down", 900, 2_000) with { Succeeded = false }, Pay("down", 800, 2_040, "d2"));
        await ScreenAsync(true, Pay("down", 700, 2_080, "d3"), Pay("down", 500, 2_085, "d4"));
        await ScreenAsync(true, Pay("alias", 300, 2_000), Pay("other", 250, 2_005) with { CardHash = "card-alias" });
        Assert.Equal(110_000, (await replica.ReadValueAsync("from=2026-10-11&to=2026-10-11")).Estimated.Amount);

        using var reversed = await viewer.GetAsync("/v1/results/stopped?from=2026-10-10&to=2026-10-09");
        Assert.Equal(HttpStatusCode.BadRequest, reversed.StatusCode);
    }

    [Fact]
    public async Task Lost_sales_cover_the_days_without_stock_in_the_period_at_the_price_of_the_time()
    {
        await using var shop = await RunningForecasting.StartAsync(("Forecasting:RefreshInterval", "30.00:00:00"));
        await using var replica = await Analytics.ConnectAsync(("Forecasting", shop.Service));
        Assert.Equal("The shop does not report its stock.", (await replica.ReadValueAsync()).LostSales.Note);
        await shop.SellAsync("mug", days: 60, unitsOn: _ => 2);
        await shop.PublishAsync(shop.Product("mug", 0) with { Price = RunningForecasting.Pounds(2) });
        await shop.PublishAsync(shop.Product("never-sold", 0));
        await Eventually.BeTrueAsync(async () => await shop.CountAsync("stock_outs") == 2);
        await shop.ForecastAsync("mug", forecast => Math.Abs(forecast.Next28Days - 56) < 0.01);
        await shop.PassAsync(3);

        // Two mugs a day at £2, from 08:00 on 21 November.
        var lost = (await replica.ReadValueAsync("to=2026-11-30")).LostSales;
        Assert.Equal(1_200, lost.Amount);
        Assert.Equal("This leaves out 1 sold-out product without a forecast or price.", lost.Note);
        Assert.Equal(400, (await replica.ReadValueAsync("from=2026-11-22&to=2026-11-22")).LostSales.Amount);
        Assert.Equal(0, (await replica.ReadValueAsync("to=2026-11-20")).LostSales.Amount);

        await shop.PublishAsync(shop.Product("mug", 50) with { Price = RunningForecasting.Pounds(3) });
        await Eventually.BeTrueAsync(async () => await shop.CountAsync("stock_outs where back_at is null") == 1);
        await shop.PassAsync(2);
        Assert.Equal(1_200, (await replica.ReadValueAsync("to=2026-11-30")).LostSales.Amount);
    }

    [Fact]
    public async Task A_failing_service_is_named_and_leaves_its_column_without_a_total()
    {
        var calls = 0;
        Analytics.Responses["/v1/audiences/uplift"] = _ => Results.StatusCode(502 + Interlocked.Increment(ref calls));
        Analytics.Responses["/v1/results/stopped"] = _ => Results.Text("<html>");
        Analytics.Responses["/v1/metrics/uplift"] = _ =>
            Results.Json(new[] { new { name = "a", controlArm = "b", startedAt = Now, amount = 500 } });
        await using var replica = await Analytics.ConnectAsync();

        var report = await replica.ReadValueAsync();

        Assert.Equal((false, null, 1), (report.Measured.IsAvailable, report.Measured.Amount, calls));
        Assert.Equal(500, Assert.Single(report.Measured.Items).Amount);
        Assert.Equal("The fraud service is unavailable.", report.Estimated.Note);
        Assert.Contains("profiling", report.Unavailable);
    }

    private static PaymentAttempted Pay(string buyer, int pounds, int minute = 600, string? order = null) =>
        FraudFixture.Payment($"{buyer}{minute}", buyer, buyer, _midnight.AddMinutes(minute)) with
        {
            OrderId = order ?? buyer,
            Amount = RunningForecasting.Pounds(pounds),
        };

    private async Task ScreenAsync(bool? isFraud, params PaymentAttempted[] payments)
    {
        using var client = fraud.First.CreateClient(Scopes.Fraud);
        await Task.WhenAll(payments.Select(async payment =>
        {
            await fraud.PublishAsync(payment.EventId, payment);
            await Eventually.BeTrueAsync(async () =>
                (await client.GetAsync($"/v1/decisions/{payment.PaymentId}")).IsSuccessStatusCode);
        }));
        foreach (var payment in payments.Where(_ => isFraud is not null))
        {
            using var response = await client.PostAsJsonAsync("/v1/labels", new { payment.PaymentId, fraud = isFraud });
            response.EnsureSuccessStatusCode();
        }
    }
}
