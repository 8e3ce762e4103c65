using System.Text.Json.Nodes;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Keys;
using Ecom.Storage.Customers;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <content>How disputes affect labels, alerts and verdicts.</content>
public sealed partial class VerdictTests
{
    [Theory]
    [InlineData("open", 1, 1)]
    [InlineData("open lost", 1, 1)]
    [InlineData("open won", 0, 2)]
    [InlineData("won open", 0, 0)]
    [InlineData("inquiry closed", 0, 2)]
    [InlineData("inquiry closed open", 1, 3)]
    [InlineData("warning open won", 0, 3)]
    [InlineData("warning inquiry closed", 1, 2)]
    [InlineData("warning refunded", 1, 1)]
    [InlineData("refunded refunded:duplicate", 1, 0)]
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
        await shop.PostAsync($"alerts/{held["alertId"]}/resolve", new { outcome = "false_positive" }, 409);
        await shop.PostAsync("labels", new { paymentId = $"{held["paymentId"]}", fraud = false }, 409);
        await shop.PostAsync($"cases/{alert["caseId"]}/close", new { outcome = Genuine }, 409);
        await shop.PostAsync($"cases/{alert["caseId"]}/close", new { outcome = Genuine, overrideDispute = true });
        Assert.Equal("dismissed", $"{(await shop.GetAsync($"alerts/{held["alertId"]}"))["state"]}");
        await DisputeAsync($"{held["paymentId"]}", "lost", "fraudulent");
        Assert.Equal("open", $"{(await shop.GetAsync($"alerts/{held["alertId"]}"))["state"]}");
    }

    [Theory]
    [InlineData("none")]
    [InlineData("odd")]
    public async Task A_won_dispute_closes_its_case_and_releases_the_order(string rule)
    {
        var paid = await shop.PayAsync(rule, Buyer);
        await DisputeAsync($"{paid["paymentId"]}", "open", "fraudulent");
        Assert.True(await IsHeldAsync(paid));

        await DisputeAsync($"{paid["paymentId"]}", "won", "fraudulent");

        Assert.Equal(
            [$"closed {Genuine} bank-result"],
            Read(await shop.GetAsync("cases/queue?view=all"), "state", "outcome", "closedBy"));
        Assert.False(await IsHeldAsync(paid));
    }

    [Fact]
    public async Task No_order_is_released_while_its_alert_is_open()
    {
        var (won, released) = (await shop.PayAsync("unverified", Buyer), await shop.PayAsync("unverified", Buyer));
        var undecided = await shop.PayAsync("unverified", Buyer);

        await DisputeAsync($"{won["paymentId"]}", "open", "fraudulent");
        await DisputeAsync($"{won["paymentId"]}", "won", "fraudulent");
        Assert.Equal("Allow", await ReportAsync(released, _authenticated));

        Assert.Equal(["open"], Read(await shop.GetAsync("cases/queue"), "state"));
        Assert.True(await IsHeldAsync(released));
        await ReportAsync(undecided, _authenticated);
        Assert.False(await IsHeldAsync(released));
    }

    [Fact]
    public async Task A_dispute_that_ends_in_a_refund_has_one_state()
    {
        await DisputeAsync(_id, "inquiry", "fraudulent");
        await DisputeAsync(_id, "refunded", "fraudulent");

        Assert.Equal(["refunded"], Read((await shop.GetAsync($"disputes?paymentId={_id}"))["items"]!, "status"));
    }

    [Fact]
    public async Task Chargebacks_count_once_for_the_month_of_their_payment_and_for_the_month_of_their_arrival()
    {
        // No other test has payments that are so old.
        var month = new DateTimeOffset(UtcNow.Year, UtcNow.Month, 15, 12, 0, 0, TimeSpan.Zero).AddMonths(-9);
        string[] disputes = ["open:fraudulent lost:fraudulent", "won:duplicate", "warning:misc", "inquiry:general", ""];
        foreach (var (number, states) in disputes.Index())
        {
            var paid = Report('c', number) with { AttemptedAt = month, OrderId = _id + number, Backfill = true };
            await DecideAsync(paid);
            foreach (var (later, state) in states.Split(' ', StringSplitOptions.RemoveEmptyEntries).Index())
            {
                var dispute = Dispute(paid.PaymentId, state.Split(':')[1]) with { Status = state.Split(':')[0] };
                await Get<DisputeStore>().RecordAsync(
                    dispute with { DisputedAt = month.AddMonths(1 + later), Backfill = true }, default);
            }
        }

        await DecideAsync(Report('c', 8) with { AttemptedAt = month, OrderId = null, Succeeded = false });
        await DecideAsync(Report('c', 9) with { AttemptedAt = month.AddMonths(1), OrderId = null });

        var months = (await shop.GetAsync("results/chargebacks"))["months"]!;
        Assert.Equal(
            [$"{month:yyyy-MM}-01 5 2 1 0.4 0 0", $"{month.AddMonths(1):yyyy-MM}-01 1 0 0 0 2 2"],
            Read(months, "month", "payments", "chargebacks", "forFraud", "rate", "received", "receivedRate").Take(2));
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

    private async Task<bool> IsHeldAsync(JsonNode decision)
    {
        var orderId = $"o-{decision["paymentId"]}";
        using var client = shop.First.CreateClient(Scopes.Admin);
        using var response = await client.PostAsJsonAsync(HeldOrderSearch.Path, new HeldOrderSearch([orderId]));
        var orders = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<ScreenedOrder[]>();
        return orders!.Single(order => order.OrderId == orderId).IsHeld;
    }

    private async Task DisputeAsync(string paymentId, string status, string reason)
    {
        var dispute = Dispute(paymentId, reason) with { Status = status, DisputeId = reason };
        await Get<DisputeStore>().RecordAsync(dispute, default);
        await Get<LabelFeatureWriter>().CountAsync(0, 1000, default);
        await Get<DisputeAlertWriter>().RunAsync(default);
    }
}
