using Ecom.Api.Fraud;
using Ecom.Contracts;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Recovery;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Screening;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <content>The checkout (c), the shop (s) and the provider (p) report the same attempts.</content>
public sealed partial class VerdictTests
{
    private readonly DateTimeOffset _paidAt = UtcNow.AddMinutes(-5);

    [Theory]
    [InlineData("c")]
    [InlineData("s")]
    [InlineData("p")]
    [InlineData("cp")]
    [InlineData("pc")]
    [InlineData("sp")]
    [InlineData("psc")]
    [InlineData("cspcsp")]
    [InlineData("csp", true)]
    public async Task Two_declines_and_a_success_are_three_payments_whoever_reports_them(string by, bool atOnce = false)
    {
        var reports = by.SelectMany(who => Enumerable.Range(1, 3).Select(number =>
            Report(who, number) with { Succeeded = number == 3, TerminalId = number == 3 ? "odd" : null }));
        foreach (var together in reports.Chunk(atOnce ? 9 : 1))
        {
            await Task.WhenAll(together.Select((report, index) => (index % 2 == 0 ? shop.First : shop.Second).Services
                .GetRequiredService<FraudEngine>().DecideAsync(report, Arrival.Bus, default)));
        }

        Assert.Equal(3, await shop.QueryAsync($"select count(*) from decisions where order_id = '{_id}'"));
        Assert.Equal(5_000, await shop.QueryAsync("select sum(base_amount)::bigint from alerts"));
        var next = (await DecideAsync(Report('c', 4) with { OrderId = $"next{_id}" })).Vector;
        Assert.Equal(2, next["mailbox_failures_1h"]);
        Assert.Equal(1, next["mailbox_buyers_1h_with_this"] - (by == "p" ? 1 : 0));
        Assert.Equal(by == "s" ? 0 : 3, next["card_payments_1h"]);
        Assert.Equal(by == "p" ? 0 : 3, next["customer_payments_1h"]);
        Assert.Equal(by.Contains('c') ? 2 : 0, next["device_failures_1h"]);
    }

    [Fact]
    public async Task A_later_report_is_counted_as_a_rebuild_would_and_can_hold_the_payment()
    {
        await DecideAsync(Report('s', 0) with { OrderId = $"earlier{_id}" });
        var first = await DecideAsync(Report('p'));
        var order = Report('s') with { TerminalId = "odd", GiftCards = Report('s').Amount };
        var held = await DecideAsync(order);

        Assert.Equal((FraudDecision.Allow, FraudDecision.Review), (first.Action, held.Action));
        Assert.Equal((1, 0), (held.Vector["ip_payments_1h"], held.Vector["card_payments_1h"]));
        Assert.Equal(1, held.Vector["gift_card_share"]);
        var read = await shop.GetAsync($"decisions/{order.PaymentId}");
        Assert.Equal(first.PaymentId, $"{read["paymentId"]}");
        Assert.Equal(["provider", "shop"], read["reportedBy"]!.AsArray().GetValues<string>());
        var live = Get<OnlineFeatures>().Active;
        await Get<GenerationWriter>().FillAsync(live.InGeneration(91), [$"s0{_id}", first.PaymentId], default);
        foreach (var entity in PaymentVector.GetLockKeys(PaymentVector.ToEvent(Report('c'))))
        {
            Assert.Equal(
                (await live.InGeneration(91).ReadStoredAsync(entity, default)).Fields(),
                (await live.ReadStoredAsync(entity, default)).Fields());
        }
    }

    [Theory]
    [InlineData("no order", 1)]
    [InlineData("named", 1)]
    [InlineData("other order", 2)]
    [InlineData("other card", 2)]
    [InlineData("other amount", 2)]
    [InlineData("other outcome", 2)]
    [InlineData("much earlier", 2)]
    [InlineData("same reporter", 2)]
    public async Task Only_reports_of_the_same_attempt_are_joined(string difference, int expected)
    {
        var (charge, named) = (Report('p'), $"named{_id}");
        await DecideAsync(Report('c'));
        await shop.PostAsync($"decisions/c1{_id}/bank-result", new { otherIds = new[] { named } });

        await DecideAsync(difference switch
        {
            "no order" => charge with { OrderId = null },
            "named" => charge with { PaymentId = named, OrderId = named, CardHash = named },
            "other order" => charge with { OrderId = named },
            "other card" => charge with { CardHash = named },
            "other amount" => charge with { Amount = charge.Amount with { Amount = 4_999 } },
            "other outcome" => charge with { Succeeded = false },
            "much earlier" => charge with { OrderId = null, AttemptedAt = _paidAt.AddHours(-1) },
            _ => charge with { ReportedBy = null },
        });

        Assert.Equal(expected, await shop.QueryAsync($"select count(*) from decisions where customer_id = '{_id}'"));
    }

    [Theory]
    [InlineData(false, true, 2, 2)]
    [InlineData(true, false, 2, 2)]
    [InlineData(true, true, 2, 1)]
    [InlineData(false, true, 1, 1)]
    public async Task An_assessment_after_a_finished_attempt_is_a_new_one(bool paid, bool order, int at, int expected)
    {
        await DecideAsync(Report('s') with { Succeeded = paid });

        await DecideAsync(Report('c', at) with { Succeeded = null, OrderId = order ? _id : null });

        Assert.Equal(expected, await shop.QueryAsync($"select count(*) from decisions where customer_id = '{_id}'"));
    }

    [Theory]
    [InlineData("sp")]
    [InlineData("ps")]
    public async Task A_decline_counts_once_if_the_provider_has_the_orders_other_id(string by)
    {
        foreach (var who in by)
        {
            var report = Report(who) with { Succeeded = false };
            await DecideAsync(
                who == 's' ? report with { OtherIds = [$"order-id:7{_id}"] } : report with { OrderId = $"7{_id}" });
        }

        Assert.Equal([_id], Read(await shop.GetAsync($"decisions?search={_id}"), "orderId"));
    }

    [Fact]
    public async Task Two_pending_attempts_that_were_joined_crosswise_accept_their_bank_results()
    {
        await DecideAsync(Report('c', 1) with { Succeeded = null });
        await DecideAsync(Report('c', 2) with { Succeeded = null });
        await DecideAsync(Report('p', 3) with { Succeeded = false, CodeCheck = "mismatch" });
        await DecideAsync(Report('p', 4));

        await shop.PostAsync($"decisions/c1{_id}/bank-result", new { succeeded = false, cvcResult = "mismatch" });
        var paid = await shop.PostAsync($"decisions/c2{_id}/bank-result", new { succeeded = true });

        Assert.Equal($"c2{_id} Allow", $"{paid["paymentId"]} {paid["decision"]}");
        Assert.Equal(["false", "true"], Read(await shop.GetAsync($"decisions?search={_id}"), "succeeded"));
        Assert.Empty((await shop.GetAsync("cases/queue")).AsArray());
    }

    [Fact]
    public async Task A_cardholder_whose_card_is_reported_later_counts_once()
    {
        await DecideAsync(Report('s') with { BillingAddressHash = $"home{_id}" });
        await DecideAsync(Report('p'));

        var state = await Get<OnlineFeatures>().Active.ReadStoredAsync(new(EntityKind.Customer, _id), default);

        Assert.DoesNotContain($"customer_cardholders:m:home{_id}", state.Fields().Keys);
    }

    [Theory]
    [InlineData("c", FraudDecision.Block)]
    [InlineData("s", FraudDecision.Review)]
    [InlineData("cp", FraudDecision.Review)]
    public async Task A_payment_that_was_taken_is_held_instead_of_blocked(string by, FraudDecision expected)
    {
        await AddEntryAsync("customer", _id, "Block");
        await JobCycle.RunAsync(Get<CurrentRules>());
        foreach (var who in by)
        {
            await DecideAsync(Report(who) with { Succeeded = who == 'c' ? null : true });
        }

        var decision = await shop.GetAsync($"decisions/{by[0]}1{_id}");
        Assert.Equal($"{expected}", $"{decision["decision"]}");
        Assert.Equal($"{expected}", $"{(await shop.GetAsync($"alerts/{decision["alertId"]}"))["decision"]}");
    }

    [Fact]
    public async Task A_guest_has_neither_the_history_nor_the_allowance_of_the_account()
    {
        await AddEntryAsync("customer", _id, "Allow");
        await JobCycle.RunAsync(Get<CurrentRules>());

        var own = await DecideAsync(Report('c') with { TerminalId = "odd" });
        var guest = await DecideAsync(Report('p', 2) with { TerminalId = "odd", OrderId = $"other{_id}" });

        Assert.Equal((FraudDecision.Allow, FraudDecision.Review), (own.Action, guest.Action));
        Assert.Equal((_id, null), (guest.CustomerId, guest.Vector["customer_payments_1h"]));
    }

    [Fact]
    public async Task Two_systems_can_report_under_one_id()
    {
        var id = (await DecideAsync(Report('s'))).PaymentId;
        var charge = Report('p') with { PaymentId = id, ProviderRisk = "highest" };

        await shop.PublishAsync(Guid.NewGuid(), new BankResultReported { PaymentId = id, Report = charge });

        await shop.SettleAsync();
        var read = await shop.GetAsync($"decisions/{id}");
        Assert.NotNull(read["texts"]!["card"]);
        Assert.Equal("highest", $"{read["texts"]!["provider_risk"]}");
    }

    [Theory]
    [InlineData("pse")]
    [InlineData("spe")]
    [InlineData("esp")]
    public async Task A_shops_own_fingerprint_and_its_export_add_no_payment(string by)
    {
        var order = Report('s') with { CardHash = $"digits{_id}" };
        var exported = Report('s', 2) with { OtherIds = [order.PaymentId] };

        foreach (var who in by)
        {
            await DecideAsync(who switch { 's' => order, 'e' => exported, _ => Report(who) });
        }

        Assert.Equal(1, await shop.QueryAsync($"select count(*) from decisions where order_id = '{_id}'"));
    }

    private Task<Decision> DecideAsync(PaymentAttempted report) =>
        Get<FraudEngine>().DecideAsync(report, Arrival.Bus, default);

    // Only the checkout knows the device. The shop lacks the card, and the provider the IP address and who signed in.
    private PaymentAttempted Report(char by, int number = 1) =>
        FraudFixture.Payment($"{by}{number}{_id}", _id, _id, _paidAt.AddSeconds(20 * number)) with
        {
            ReportedBy = by switch { 's' => "shop", 'p' => "provider", _ => null },
            IsGuest = by == 'p',
            OrderId = _id,
            EmailHash = $"mail{_id}",
            CardHash = by == 's' ? null : $"card{_id}",
            Source = new Source { DeviceId = by == 'c' ? $"pc{_id}" : null, IpHash = by == 'p' ? null : $"ip{_id}" },
            Succeeded = true,
        };
}
