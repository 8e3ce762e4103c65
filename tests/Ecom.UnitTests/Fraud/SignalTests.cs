using Ecom.Features;
using Ecom.Features.Payments;
using Ecom.Fraud.Features;

namespace Ecom.UnitTests.Fraud;

public sealed class SignalTests
{
    private const double Day = 24 * 60;

    private readonly SignalShop _shop = new();

    [Fact]
    public void A_hold_suspends_recent_trust_until_it_is_cleared()
    {
        static ShopEvent Same(ShopEvent one, int _) => one with { Customer = "same", Device = "same" };

        _shop.Pay(Same);
        _shop.Wait(5);
        _shop.Pay((one, at) => Same(one, at) with { IsStopped = true });
        var held = _shop.Last;

        var before = _shop.Pay(Same);
        _shop.Memory.Add(PaymentVector.ToLabelEvent(held, fraud: false, _shop.Now));
        var after = _shop.Pay(Same);

        Assert.Equal((1, 0), (before["device_open_holds"], before["device_known_days"]));
        Assert.Equal((0, 5), (after["device_open_holds"], after["device_known_days"]));
    }

    [Theory]
    [InlineData(2, 5, 1, "2 cards were used with this mailbox within an hour; in this shop more than 2 is rare.")]
    [InlineData(8, 5, 7, "8 cards were used with this mailbox within an hour; in this shop more than 2 is rare.")]
    [InlineData(6, 180, 4, "6 cards were used with this mailbox within a day; in this shop more than 3 is rare.")]
    [InlineData(7, 2 * Day, 4, "7 cards were used with this mailbox within 30 days; in this shop more than 3 is rare.")]
    public void A_score_grows_with_the_count_at_any_speed(int cards, double minutes, double score, string reason)
    {
        var vector = _shop.Pay((one, _) => one with { Mailbox = "same" }, cards, minutes);

        Assert.Equal(score, vector["mailbox_cards_unusual"]);
        Assert.Equal(reason, SignalDescriptions.Explain("mailbox_cards_unusual", vector));
        Assert.Equal((0, null), (vector["device_cards_unusual"], vector["phone_cards_unusual"]));
    }

    [Fact]
    public void Guests_count_as_buyers_and_the_charges_of_an_order_count_once()
    {
        var guests = _shop.Pay((one, at) => one with { Customer = null, Email = $"{at % 3}", Phone = "same" }, 6);
        var charges = _shop.Pay((one, _) => one with { Card = "same", Order = "basket" }, 6);

        Assert.Equal(3, guests["phone_buyers_1h_with_this"]);
        Assert.Equal((0, 1), (charges["card_purchases_unusual"], charges["order_is_repeated"]));
    }

    [Fact]
    public void Declines_in_a_card_range_are_unusual_whatever_the_length_of_the_bin()
    {
        static ShopEvent Test(ShopEvent one, int at) =>
            one with { CardBin = at % 2 == 0 ? "411111" : $"411111{at:00}", Succeeded = false };

        Assert.Equal(4, _shop.Pay(Test, 5, 0.1)["card_range_failures_unusual"]);
        Assert.Equal(44, _shop.Pay(Test, 40, 0.1)["card_range_failures_unusual"]);
    }

    [Fact]
    public void One_card_that_is_retried_does_not_alarm_the_shop() => Assert.True(
        _shop.Pay((one, _) => one with { Card = "same", Succeeded = false }, 9)["shop_failures_unusual"] < 1);

    [Fact]
    public void An_outage_that_also_hits_returning_buyers_is_not_unusual()
    {
        _shop.Pay((one, at) => one with { Customer = $"{2 * at}" }, 20);
        _shop.Wait(5);

        var vector = _shop.Pay((one, at) => one with { Customer = $"{at}", CardBin = "411111", Succeeded = false }, 40);

        Assert.True(vector["card_range_failures_unusual"] < 1 && vector["shop_failures_unusual"] < 1);
        Assert.True(vector["shop_outage"] > 0.7);
    }

    [Fact]
    public void A_sale_is_not_unusual_for_a_popular_card_range_but_a_burst_in_a_rare_one_is()
    {
        static ShopEvent Usual(ShopEvent one, int at) => at % 3 == 2 ? one with { CardBin = "411111" } : one;
        _shop.Pay(Usual, 150, 120);

        var sale = _shop.Pay(Usual, 300, 0.02);
        _shop.Wait(2);
        var burst = _shop.Pay((one, _) => one with { CardBin = "422222" }, 8);

        Assert.True(sale["card_range_cards_unusual"] < 0.5 && sale["card_range_payments_unusual"] < 0.5);
        Assert.Equal(25, sale["card_range_cards_10m_with_this"]);
        Assert.True(burst["card_range_cards_unusual"] > 3);
    }

    [Theory]
    [InlineData(true, 20, 0, 2)]
    [InlineData(false, 0, 20, 100)]
    public void An_address_is_established_by_weeks_of_paid_orders(bool paid, int buyers, double min, double max)
    {
        _shop.Pay((one, _) => one with { ShippingAddress = "store", Succeeded = paid }, 120, Day / 3);

        var vector = _shop.Pay((one, _) => one with { ShippingAddress = "store" }, 6, 10);

        Assert.Equal(buyers, vector["address_established_buyers"]);
        Assert.InRange(vector["address_cards_unusual"]!.Value, min, max);
    }

    [Fact]
    public void A_takeover_inherits_neither_a_known_device_nor_an_excuse_for_many_cards()
    {
        var regular = _shop.Pay((one, _) => one with { Customer = "a", Card = "own", Device = "own" }, 11, 4 * Day);
        _shop.Wait(2);
        var thief = _shop.Pay((one, _) => one with { Customer = "a", Device = "thief" }, 5);

        Assert.Equal((40, 40), (regular["device_known_days"], regular["customer_age_days"]));
        Assert.Equal((7, 1), (regular["card_settled_payments"], regular["device_familiar_share"]));
        Assert.Equal((0, 4), (thief["device_known_days"], thief["customer_cards_unusual"]));
    }

    [Fact]
    public void Declined_blocked_and_disputed_payments_earn_no_trust()
    {
        static ShopEvent Same(ShopEvent one, int at) =>
            one with { Customer = "a", Device = "a", Succeeded = at == 0 ? false : null, IsBlocked = at == 1 };
        _shop.Pay(Same, 3);
        _shop.Dispute();
        _shop.Wait(40);

        var vector = _shop.Pay(Same);

        Assert.Equal((0, 0), (vector["customer_settled_payments"], vector["device_known_days"]));
        Assert.Equal((1, 40), (vector["device_known_frauds"], vector["device_fraud_age_days"]));
    }

    [Fact]
    public void A_card_stays_stolen_until_its_label_is_withdrawn()
    {
        static ShopEvent Same(ShopEvent one, int _) => one with { Card = "stolen", Device = "same" };
        _shop.Pay(Same);
        var label = _shop.Dispute();
        _shop.Wait(2_000);

        var later = _shop.Pay(Same);
        _shop.Memory.Add(label with { TakesBack = true });
        var withdrawn = _shop.Pay(Same);

        Assert.Equal((1, 0), (later["card_known_frauds"], later["device_known_frauds"]));
        Assert.Equal((0, null), (withdrawn["card_known_frauds"], withdrawn["card_fraud_age_days"]));
    }

    [Fact]
    public void A_fraud_that_was_stored_under_exact_hashes_still_matches()
    {
        _shop.Pay((one, _) => one with { Email = "exact", ShippingAddress = "exact" });
        _shop.Dispute();

        var vector = _shop.Pay(
            (one, _) =>
                one with { Email = "exact", Mailbox = "n", ShippingAddress = "exact", NormalizedShippingAddress = "n" },
            2);

        Assert.Equal((1, 1), (vector["mailbox_known_frauds"], vector["address_known_frauds"]));
        Assert.Equal((1, 2), (vector["email_frauds_30d"], vector["address_payments_1d"]));
    }

    [Fact]
    public void The_fraud_share_of_a_mail_provider_includes_its_unlabelled_payments()
    {
        static ShopEvent Same(ShopEvent one, int _) => one with { EmailDomain = "mail.example" };
        _shop.Pay(Same, 50);
        _shop.Dispute();

        Assert.Equal(0.02, _shop.Pay(Same)["email_domain_fraud_share_30d"]);
    }

    [Fact]
    public void Late_checks_count_once()
    {
        _shop.Pay((one, _) => one with { Device = "same", CodeCheck = "mismatch" }, 2);
        _shop.Memory.Add(_shop.Last with { Authentication = "authenticated" }, FraudFeatures.Outcomes);

        var vector = _shop.Pay((one, _) => one with { Device = "same" });

        Assert.Equal((2, 2), (vector["device_failed_checks_1h"], vector["device_payments_1h"]));
        Assert.Equal(0.5, vector["device_authenticated_share"]);
    }

    [Fact]
    public void A_shop_learns_that_its_accounts_have_many_cards()
    {
        _shop.Pay((one, at) => one with { Customer = $"{at / 6}" }, 1_200, 10);
        _shop.Wait(2);
        _shop.Baselines = _shop.Learner.Learn(_shop.Now);

        var vector = _shop.Pay((one, _) => one with { Customer = "a", Mailbox = "a" }, 4);

        Assert.True(vector["customer_cards_unusual"] < 2 && vector["mailbox_cards_unusual"] > 3);
        Assert.Equal(1, vector["amount_over_shop_median"]);
    }

    [Theory]
    [InlineData("running")]
    [InlineData("disputed")]
    [InlineData("blocked")]
    [InlineData("one account")]
    [InlineData("another week")]
    public void An_attack_does_not_raise_the_baselines(string attack)
    {
        _shop.Pay((one, _) => one, 100, 30);
        _shop.Wait(attack == "another week" ? 8 : 0);
        for (var at = 0; at < 200; at++)
        {
            var customer = attack == "one account" ? "a" : $"{at / 8}";
            _shop.Pay((one, _) => one with { Customer = customer, IsBlocked = attack == "blocked" }, 1, 5);
            if (attack == "disputed")
            {
                _shop.Dispute();
            }
        }

        _shop.Wait(attack == "running" ? 0 : 2);

        Assert.InRange(_shop.Learner.Learn(_shop.Now).Rare["customer_cards_1h_with_this"], 1.5, 2);
    }
}
