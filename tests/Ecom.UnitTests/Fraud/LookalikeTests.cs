using Ecom.Contracts;
using Ecom.Contracts.Payments;
using Ecom.Fraud;
using Ecom.Fraud.Replay;

namespace Ecom.UnitTests.Fraud;

/// <summary>Tests the default rules on customers and attacks that resemble each other, in a shop with a past.</summary>
public sealed class LookalikeTests
{
    private const double Day = 24 * 60;

    private readonly PaymentReplay _shop = new(ReplayConfig.Create(new FraudOptions(), model: null));
    private DateTimeOffset _now = new(2026, 3, 2, 9, 0, 0, TimeSpan.Zero);
    private int _count;

    public LookalikeTests() => Pay(one => one, 120, 60);

    [Theory]
    [InlineData(3, 45, false)]
    [InlineData(90, 110, false)]
    [InlineData(90, 45, true)]
    public void Colleagues_pass_but_a_drop_address_for_dear_goods_does_not(int minutes, int pounds, bool ordersOnly)
    {
        Assert.Equal("AAAAAAAA", Pay(one => From(Send(one, "office", pounds), "office"), 8, minutes));
        Assert.EndsWith("RR", Pay(one => Send(one, "drop", 300), 6, minutes));

        PaymentAttempted Send(PaymentAttempted one, string to, int amount) =>
            (ordersOnly ? WithoutCard(one) : one) with { ShippingAddressHash = to, Amount = Pounds(amount) };
    }

    [Fact]
    public void An_address_at_which_cards_fail_is_no_workplace()
    {
        Pay(one => one with { ShippingAddressHash = "drop", Succeeded = false }, 2, 90);

        Assert.EndsWith("R", Pay(one => one with { ShippingAddressHash = "drop" }, 3, 90));
    }

    [Theory]
    [InlineData(2, "home", "A")]
    [InlineData(3, "home", "A")]
    [InlineData(3, "elsewhere", "R")]
    [InlineData(5, "home", "B")]
    public void The_card_that_works_after_a_few_declines_can_pay_for_goods_to_its_home(
        int declines, string to, string expected)
    {
        Pay(one => Ann(one) with { ShippingAddressHash = to, Succeeded = false }, declines);

        Assert.Equal(expected, Pay(one => Ann(one) with { ShippingAddressHash = to }));
    }

    [Fact]
    public void Presents_pass_if_all_orders_come_through_one_server()
    {
        Pay(one => From(one, "server"), 10, 5);

        Assert.Equal("AAAAA", Pay(one => From(one, "server") with { ShippingAddressHash = one.PaymentId }, 5, 5));
        Assert.EndsWith("R", Pay(one => From(one, "thief") with { ShippingAddressHash = one.PaymentId }, 6, 5));
    }

    [Theory]
    [InlineData(0, 1, false)]
    [InlineData(2, 4, false)]
    [InlineData(5, 30, true)]
    public void Scattered_card_testing_is_held_but_other_small_orders_are_not(int pounds, int minutes, bool ordersOnly)
    {
        Assert.Equal("AAARRRRRRRRR", Pay(one => Guest(one, pounds) with { Succeeded = false }, 12, minutes));
        Assert.Equal("AAA", Pay(one => Guest(one, 15), 3));
        Assert.Equal("R", Pay(one => Guest(one, pounds)));

        PaymentAttempted Guest(PaymentAttempted one, int amount) =>
            (ordersOnly ? WithoutCard(one) : one) with { CustomerId = null, Amount = Pounds(amount) };
    }

    [Fact]
    public void The_usual_declines_of_a_cheap_product_are_no_card_testing() => Assert.DoesNotContain(
        'R', Pay(one => one with { Amount = Pounds(5), Succeeded = _count % 6 != 0 }, 60, 15));

    [Fact]
    public void Cards_that_are_tested_without_a_purchase_are_blocked() => Assert.EndsWith(
        "BB", Pay(one => one with { CustomerId = "tester", Amount = Pounds(0), Succeeded = false }, 6));

    [Fact]
    public void Adding_a_card_is_allowed_and_earns_no_trust()
    {
        Assert.Equal("A", Pay(one => Ann(one) with { CardHash = "own", Amount = Pounds(0) }));

        var vector = _shop.Observe(Ann(Next(3 * Day)) with { CardHash = "own" });

        Assert.Equal((1, 0), (vector["buyer_is_new"], vector["card_known_days"]));
        Assert.DoesNotContain(vector.Values.ToArray(), double.IsInfinity);
    }

    [Fact]
    public void Without_fingerprints_billing_addresses_stand_for_cards()
    {
        Assert.Equal("AAAAAA", Pay(one => WithoutCard(Ann(one)) with { ShippingAddressHash = one.PaymentId }, 6, Day));
        Assert.EndsWith(
            "RR",
            Pay(one => WithoutCard(one) with { CustomerId = "seller", ShippingAddressHash = one.PaymentId }, 6, 90));
    }

    [Fact]
    public void More_accounts_than_a_family_has_are_held_on_one_card_and_address() => Assert.Equal(
        "AAAARR",
        Pay(one => one with { CardHash = "one", BillingAddressHash = "one", ShippingAddressHash = "one" }, 6, 45));

    [Theory]
    [InlineData(5)]
    [InlineData(120)]
    public void Gift_cards_for_strangers_from_one_network_are_held_by_the_fifth(int minutes) => Assert.Matches(
        "^AA..R$",
        Pay(
            one => one with
            {
                Amount = Pounds(150),
                GiftCards = Pounds(150),
                Source = one.Source with { IpNetworkHash = "one" },
            },
            5,
            minutes));

    [Theory]
    [InlineData("normal", "elsewhere", "A")]
    [InlineData("elevated", "home", "A")]
    [InlineData("elevated", "elsewhere", "R")]
    [InlineData("highest", "home", "R")]
    public void The_providers_rating_counts(string risk, string to, string expected) => Assert.Equal(
        expected, Pay(one => Ann(one) with { ProviderRisk = risk, ShippingAddressHash = to, Amount = Pounds(80) }));

    [Theory]
    [InlineData("stolen_card", 0, "RR")]
    [InlineData("insufficient_funds", 0, "AA")]
    [InlineData("lost_card", 2, "AA")]
    public void The_next_card_after_a_stolen_one_is_held_unless_a_regular_orders_home(
        string code, int earlier, string expected)
    {
        Pay(one => Ann(one) with { CardHash = "first" }, earlier, 20 * Day);
        var declined = Pay(one => Ann(one) with { CardHash = "first", Succeeded = false, DeclineCode = code }, 1, Day);

        Assert.Equal(expected, declined + Pay(Ann));
    }

    [Theory]
    [InlineData("ann", "elsewhere")]
    [InlineData(null, "elsewhere")]
    [InlineData(null, null)]
    public void A_guest_gains_nothing_by_typing_a_customers_email_address(string? account, string? to)
    {
        Pay(one => Ann(one) with { CustomerId = account }, 3, 20 * Day);

        Assert.InRange(GetRisk("ann"), GetRisk("unknown"), 1);

        double GetRisk(string mailbox)
        {
            var payment = WithoutCard(Next(4 * Day)) with
            {
                CustomerId = null,
                MailboxHash = mailbox,
                BillingAddressHash = "home",
                ShippingAddressHash = to,
                Source = new(),
            };
            return _shop.Decide(payment).Risk!.Probability;
        }
    }

    [Theory]
    [InlineData("other", "other", 1)]
    [InlineData("ann", "other", 0)]
    [InlineData("other", "home", 0)]
    public void A_guest_is_recognised_by_the_customers_device_or_delivery_address(string device, string to, int isNew)
    {
        Pay(Ann, 2, 20 * Day);

        var vector = _shop.Observe(
            Ann(Next(Day)) with { CustomerId = null, Source = new() { DeviceId = device }, ShippingAddressHash = to });

        Assert.Equal((isNew, 1 - isNew), (vector["buyer_is_new"], vector["mailbox_settled_payments"]));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void An_attack_that_nobody_reviews_is_held_as_early_in_its_fourth_week_as_in_its_first()
    {
        var devices = Enumerable.Range(0, 200).Select(device => Pay(
            one => WithoutCard(one) with { Source = new() { DeviceId = $"farm{device}" } }, 9, 20)).ToArray();

        Assert.InRange(devices[^1].IndexOf('R'), 1, devices[0].IndexOf('R'));
    }

    private static Money Pounds(long amount) =>
        new() { Amount = 100 * amount, Currency = "GBP", BaseAmount = 100 * amount, BaseCurrency = "GBP" };

    private static PaymentAttempted From(PaymentAttempted one, string ip) =>
        one with { Source = one.Source with { IpHash = ip, IpNetworkHash = ip } };

    private static PaymentAttempted WithoutCard(PaymentAttempted one) => one with
    {
        CardHash = null,
        AddressCheck = null,
        CodeCheck = null,
        Source = one.Source with { DeviceId = null },
    };

    private static PaymentAttempted Ann(PaymentAttempted one) => one with
    {
        CustomerId = "ann",
        MailboxHash = "ann",
        PhoneHash = "ann",
        BillingAddressHash = "home",
        ShippingAddressHash = "home",
        Source = new() { DeviceId = "ann", IpHash = "ann" },
    };

    // Returns the first letter of each decision.
    private string Pay(Func<PaymentAttempted, PaymentAttempted> change, int times = 1, double minutes = 1) =>
        string.Concat(Enumerable.Range(0, times).Select(_ => $"{_shop.Decide(change(Next(minutes))).Decision}"[0]));

    // A new customer who passes the bank's checks, and shares nothing with others.
    private PaymentAttempted Next(double minutes)
    {
        _now = _now.AddMinutes(minutes);
        var id = $"{++_count}";
        return new PaymentAttempted
        {
            EventId = Guid.Empty,
            PaymentId = $"p{id}",
            CustomerId = id,
            CardHash = id,
            MailboxHash = id,
            BillingAddressHash = id,
            ShippingAddressHash = id,
            Amount = Pounds(50),
            AddressCheck = "match",
            CodeCheck = "match",
            Succeeded = true,
            Source = new() { DeviceId = id, IpHash = id, IpNetworkHash = id },
            AttemptedAt = _now,
            ReceivedAt = _now,
            PartitionKey = id,
        };
    }
}
