using System.Diagnostics;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Infrastructure;
using Ecom.Testing;
using Xunit;
using static Ecom.IntegrationTests.Connectors.VendorSamples;

namespace Ecom.IntegrationTests.Connectors;

[Collection(nameof(ConnectorFixture))]
public sealed class StripeConnectorTests(ConnectorFixture fixture) : ConnectorTest<StripeMock>(fixture)
{
    [Fact]
    public async Task The_libraries_of_stripe_and_shopify_agree_with_the_test_signatures()
    {
        await using var shopify = new ShopifyMock();
        var order = shopify.CreateWebhook("orders/create", ShopifyOrder(Id));
        Mock.Clock = new SetClock(DateTimeOffset.UtcNow.AddSeconds(-301));
        var old = Mock.CreateWebhook("charge.succeeded", Charge(Id));
        Mock.Clock = TimeProvider.System;
        var charge = Mock.CreateWebhook("charge.succeeded", Charge(Id));
        SignedWebhook[] webhooks = [order, charge, order with { Body = "{}" }, charge with { Body = "{}" }, old];
        var script = Path.Combine(Repository.Root, "tests", "libraries", "signatures.js");
        var start = new ProcessStartInfo(
            "node", [script, Mock.WebhookSecret, JsonSerializer.Serialize(webhooks, JsonSerializerOptions.Web)]);

        var result = await ExternalCommand.TryRunAsync(start, _ => { }, default);

        Assert.Contains("[true,true,false,false,false]", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_of_several_signatures_must_match_and_be_at_most_five_minutes_old()
    {
        var webhook = Mock.CreateWebhook("charge.succeeded", Charge(Id));
        webhook.Headers["Stripe-Signature"] = $"v1=0123,{webhook.Headers["Stripe-Signature"]},v0=4567";

        Advance(TimeSpan.FromSeconds(300));
        Assert.Equal(HttpStatusCode.OK, (await Connector.SendAsync(webhook)).Status);
        Assert.Equal(HttpStatusCode.Unauthorized, (await Connector.SendAsync(webhook with { Body = "{}" })).Status);
        Advance(TimeSpan.FromSeconds(1));
        var (status, body) = await Connector.SendAsync(webhook);

        Assert.Equal(HttpStatusCode.Unauthorized, status);
        Assert.Matches("replay", body);
    }

    [Fact]
    public async Task A_refund_counts_once_for_its_order_and_a_sandbox_not_at_all()
    {
        var refund = JsonNode.Parse($$"""
            {"id":"re_{{Id}}","object":"refund","charge":"ch_{{Id}}","created":1772100000,"amount":400,
             "currency":"gbp","status":"succeeded"}
            """)!;
        await Connector.SendAsync("charge.refunded", Charge(Id).With("amount_refunded", 400));
        await Connector.SendAsync("refund.created", refund);
        await Connector.SendAsync("charge.succeeded", Charge(Id));
        await Connector.SendAsync("charge.failed", Charge(Id + 1).With("status", "failed"));
        await Connector.SendAsync("refund.created", refund.With("id", "re_sandbox").With("livemode", false));
        await using var shop = new WooCommerceMock();
        var orders = await TestConnector.CreateAsync(Admin, shop);
        await orders.SendAsync("order.created", WooOrder(Id).With("transaction_id", $"ch_{Id}"));
        await orders.WaitAsync();
        (await Admin.DeleteAsync(orders.Path)).EnsureSuccessStatusCode();

        Assert.Equal(["true", "false"], await ReadLogAsync("PaymentAttempted", "succeeded"));
        Assert.Equal(400, (int)(await ReadOrderAsync($"W{Id}"))["refunded"]!);
        Assert.Matches("^skipped This is a test", (await ReadOutcomesAsync())[^1]);
    }

    [Fact]
    public async Task A_thin_event_fails_with_the_advice_to_choose_snapshots()
    {
        await Connector.SendAsync("v1.charge.succeeded", Charge(Id));

        Assert.Matches("^failed .*Snapshot", Assert.Single(await ReadOutcomesAsync()));
    }

    [Fact]
    public async Task Pulls_load_payments_oldest_first_and_then_find_missed_events()
    {
        var charges = Enumerable.Range(0, 7).Select(i => Charge(Id + i)).ToList();
        charges.ForEach(charge => Mock.Put("charges", charge));
        Mock.Put("disputes", Dispute(Id));
        Mock.Put("radar/early_fraud_warnings", FraudWarning(Id + 1));
        await Connector.PullAsync();

        Mock.CreateWebhook("charge.dispute.closed", Dispute(Id + 2));
        Advance(TimeSpan.FromMinutes(5));

        Assert.Equal(charges.Select(one => $"{one["id"]}"), await ReadLogAsync("PaymentAttempted", "paymentId"));
        Assert.Equal([$"ch_{Id}", $"ch_{Id + 1}", $"ch_{Id + 2}"], await ReadLogAsync("PaymentDisputed", "paymentId"));
    }

    [Fact]
    public async Task The_comparison_fetches_a_charge_that_no_pull_has_seen()
    {
        await Connector.PullAsync();
        Mock.Put("charges", Charge(Id));

        await Connector.PostAsync("/pull");

        Assert.Equal(["2026-02-01 GBP 1 1 1000 1000"], await ReadComparisonAsync());
    }
}
