using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <content>Unrelated attacks stay apart, and a slow one stays together.</content>
public sealed partial class VerdictTests
{
    [Theory]
    [InlineData("bin_many", "bin")]
    [InlineData("network_many", "ipnetwork")]
    [InlineData("shop_many", "shop")]
    public async Task A_broad_link_does_not_merge_attacks_with_identifiers_of_their_own(string rule, string link)
    {
        object mailbox = new { email = $"{_id}@example.com" }, address = new { shippingAddress = $"1 {_id} Road" };
        (string Rule, object Own)[] payments =
        [
            (rule, mailbox), ("mailbox_many", mailbox), (rule, new { }), ("address_many", address), (rule, address),
            (rule, new { }), (rule, mailbox), (rule, address), ("address_many", address),
        ];
        foreach (var (at, payment) in payments.Index())
        {
            await shop.PayAsync(payment.Rule, payment.Own, new { cardBin = "400000", ip = $"203.0.113.{at + 1}" });
        }

        await AssertCasesAsync($"2 {link}", "3 email", "4 address");
    }

    [Fact]
    public async Task An_attack_leaves_a_surge_with_its_first_payments_when_its_identifier_stands_out()
    {
        var address = new { shippingAddress = $"1 {_id} Road" };
        await shop.PayAsync("shop_many", address);
        await shop.PayAsync("shop_many", address);
        await shop.PayAsync("shop_many");
        await shop.PayAsync("address_many", address);
        await shop.PayAsync("shop_many");

        await AssertCasesAsync("2 shop", "3 address");
    }

    [Fact]
    public async Task A_weak_reason_about_the_shop_links_no_strangers()
    {
        await shop.PayAsync("shop_many");
        await shop.PayAsync("odd", new { amount = 10_001 });
        await shop.PayAsync("other", new { amount = 10_001 });

        await AssertCasesAsync("1 ", "1 ", "1 ");
    }

    [Fact]
    public async Task An_address_that_several_buyers_of_a_surge_share_is_no_bystander()
    {
        var address = new { shippingAddress = $"1 {_id} Road" };
        var first = await shop.PayAsync("shop_many", address, Buyer);
        await shop.PayAsync("shop_many", Buyer);
        await shop.PayAsync("shop_many", address, new { customerId = $"other{_id}" });

        var offered = await shop.GetAsync($"cases/{await shop.CloseAsync(first, Confirmed)}/block-suggestions");

        Assert.Equal(["card surge", "shipping_address "], Read(offered, "entity", "warning"));
    }

    [Fact]
    public async Task A_weak_reason_links_a_card_range_from_the_third_payment()
    {
        var range = new { cardBin = "499999" };
        await shop.PayAsync("odd", range);
        await shop.PayAsync("other", range);
        await AssertCasesAsync("1 ", "1 ");

        await shop.PayAsync("odd", range);
        await AssertCasesAsync("3 bin");
    }

    [Fact]
    public async Task A_slow_attack_on_one_address_is_one_case()
    {
        var allowed = await shop.PayAsync("none", new { shippingAddress = $"1 {_id} Road" });
        foreach (var (at, rule) in "odd other address_many odd".Split(' ').Index())
        {
            var attemptedAt = TimeProvider.System.GetUtcNow().AddDays((3 * at) - 10);
            await shop.PayAsync(rule, new { attemptedAt, shippingAddress = $"1 {_id} Road" });
        }

        await AssertCasesAsync("4 address");
        var related = await shop.GetAsync($"decisions?relatedToCase={await GetLargestCaseAsync()}");
        Assert.Equal([$"{allowed["paymentId"]}"], Read(related, "paymentId"));
    }

    [Fact]
    public async Task A_surge_collects_only_its_own_reason_and_none_of_its_buyers_is_blocked_by_default()
    {
        await shop.PayAsync("shop_many");
        foreach (var at in Enumerable.Range(0, 7))
        {
            await shop.PayAsync("odd", new { deviceId = _id + at });
        }

        await AssertCasesAsync("1 ", "7 shop");
        var offered = await shop.GetAsync($"cases/{await GetLargestCaseAsync()}/block-suggestions");
        Assert.Equal(Enumerable.Repeat("surge", 7), Read(offered, "warning"));
    }

    [Fact]
    public async Task A_ring_is_listed_with_the_reason_of_its_riskiest_payment()
    {
        foreach (var (at, rule) in "none none odd other odd_too".Split(' ').Index())
        {
            var cardBin = rule == "other" ? "499999" : null;
            await shop.PayAsync(rule, new { customerId = _id + at, deviceId = _id, cardBin });
        }

        Assert.Equal(["1 Matched other."], Read(await shop.GetAsync("cases/queue"), "alerts", "reason"));
    }

    private async Task<string> GetLargestCaseAsync() =>
        $"{(await shop.GetAsync("cases/queue?sort=-payments"))[0]!["caseId"]}";

    private async Task AssertCasesAsync(params string[] expected) =>
        Assert.Equal(expected, Read(await shop.GetAsync("cases/queue?sort=payments"), "payments", "linkedBy"));
}
