using Ecom.Fraud.Labels;
using Ecom.Fraud.Screening;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <content>How disputes affect labels, alerts and verdicts.</content>
public sealed partial class VerdictTests
{
    [Theory]
    [InlineData("open", 1, 1)]
    [InlineData("open lost", 1, 1)]
    [InlineData("open won", 0, 1)]
    [InlineData("won open", 0, 0)]
    [InlineData("inquiry closed", 0, 1)]
    [InlineData("inquiry closed open", 1, 2)]
    [InlineData("warning open won", 0, 2)]
    [InlineData("refunded", 1, 0)]
    [InlineData("open:general lost:general", 0, 0)]
    [InlineData("warning won:general", 1, 1)]
    [InlineData("open won:duplicate", 1, 1)]
    public async Task Only_a_standing_claim_of_fraud_marks_the_card(string states, int frauds, int notices)
    {
        var paid = await DecideAsync(Report('c'));
        foreach (var state in states.Split(' ').Select(one => $"{one}:fraudulent".Split(':')))
        {
            await DisputeAsync(paid.PaymentId, state[0], state[1]);
        }

        var next = await DecideAsync(Report('c', 2) with { AttemptedAt = UtcNow.AddSeconds(1) });
        Assert.Equal(frauds, next.Vector["card_known_frauds"]);
        Assert.Equal(notices, await shop.QueryAsync("select coalesce(sum(version), 0) from alerts"));
        Assert.Equal("Allow", $"{(await shop.GetAsync($"decisions/{paid.PaymentId}"))["decision"]}");
    }

    [Theory]
    [InlineData("cpd")]
    [InlineData("dcp")]
    [InlineData("pdc")]
    [InlineData("oc")]
    public async Task A_chargeback_of_the_charge_or_order_marks_the_device_of_the_checkout(string steps)
    {
        var dispute = Dispute($"p1{_id}", "fraudulent");
        foreach (var step in steps)
        {
            await (step is 'c' or 'p'
                ? DecideAsync(Report(step))
                : Get<DisputeStore>().RecordAsync(dispute with { OrderId = step == 'o' ? _id : null }, default));
            await Get<LabelFeatureWriter>().CountAsync(0, 1000, default);
        }

        var next = await DecideAsync(Report('c', 2) with { AttemptedAt = UtcNow.AddSeconds(1) });
        Assert.Equal((1, 1), (next.Vector["device_known_frauds"], next.Vector["card_known_frauds"]));
        await shop.SettleAsync();
        Assert.NotNull((await shop.GetAsync($"decisions/c1{_id}"))["alertId"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_verdict_contradicts_a_chargeback_only_on_purpose(bool wasReleased)
    {
        var held = await shop.PayAsync("odd", Buyer);
        await (wasReleased ? shop.CloseAsync(held, Genuine) : Task.CompletedTask);

        await DisputeAsync($"{held["paymentId"]}", "open", "fraudulent");

        var alert = await shop.GetAsync($"alerts/{held["alertId"]}");
        Assert.Equal("open High", $"{alert["state"]} {alert["severity"]}");
        Assert.Equal(["open"], Read((await shop.GetAsync($"disputes?caseId={alert["caseId"]}"))["items"]!, "status"));
        await shop.PostAsync($"alerts/{held["alertId"]}/close", new { fraud = false }, 409);
        await shop.PostAsync("labels", new { paymentId = $"{held["paymentId"]}", fraud = false }, 409);
        await shop.PostAsync($"cases/{alert["caseId"]}/close", new { outcome = Genuine }, 409);
        await shop.PostAsync($"cases/{alert["caseId"]}/close", new { outcome = Genuine, overrideDispute = true });
        Assert.Equal("dismissed", $"{(await shop.GetAsync($"alerts/{held["alertId"]}"))["state"]}");
        await DisputeAsync($"{held["paymentId"]}", "lost", "fraudulent");
        Assert.Equal("open", $"{(await shop.GetAsync($"alerts/{held["alertId"]}"))["state"]}");
    }

    [Fact]
    public async Task An_update_without_a_reason_keeps_the_category()
    {
        await DisputeAsync(_id, "open", "duplicate");

        await Get<DisputeStore>().RecordAsync(Dispute(_id, "") with { Reason = null, Status = "lost" }, default);

        var disputes = await shop.GetAsync($"disputes?paymentId={_id}");
        Assert.Equal(["other lost"], Read(disputes["items"]!, "category", "status"));
    }

    [Fact]
    public async Task A_dispute_about_goods_does_not_undo_a_confirmed_fraud()
    {
        var held = await shop.PayAsync("odd", Buyer);
        await shop.CloseAsync(held, Confirmed);

        await DisputeAsync($"{held["paymentId"]}", "open", "product_not_received");

        Assert.Equal(1, (int)(await shop.PayAsync("none", Buyer))["features"]!["card_known_frauds"]!);
    }

    private async Task DisputeAsync(string paymentId, string status, string reason)
    {
        var dispute = Dispute(paymentId, reason) with { Status = status, DisputeId = reason };
        await Get<DisputeStore>().RecordAsync(dispute, default);
        await Get<LabelFeatureWriter>().CountAsync(0, 1000, default);
        await Get<DisputeAlertWriter>().RunAsync(default);
    }
}
