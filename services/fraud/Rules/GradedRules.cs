namespace Ecom.Fraud.Rules;

/// <summary>The default rules. Their points are log-odds, and about 4 hold a payment of ordinary size.</summary>
/// <remarks>
/// A rule's code starts with the identifier by which its alerts are grouped. Rules that describe the same fact share a
/// group. The cost policy weighs the amount. <see cref="NamedFeatures"/> defines the terms that the rules share.
/// </remarks>
internal static class GradedRules
{
    /// <summary>The kind of each list that the rules read. A shop creates those that it needs.</summary>
    public static IReadOnlyDictionary<string, string> Lists { get; } = new Dictionary<string, string>
    {
        ["trusted_addresses"] = "shipping_address",
        ["trusted_devices"] = "device",
        ["trusted_ips"] = "ip",
    };

    public static IEnumerable<KeyValuePair<string, RuleOptions>> Create() =>
    [
        .. KnownFrauds(), .. Holds(), .. BankChecks(), .. Sharing(), .. Bursts(), .. Declines(), .. Orders(),
        .. ProviderEvidence(), .. CardTests(), .. Trust(),
    ];

    // A misused account or device returns to its owner, so its evidence fades. A stolen card stays stolen.
    private static Dictionary<string, RuleOptions> KnownFrauds() => new()
    {
        ["card_stolen"] = Rule("fraud", "card_known_frauds >= 2", "13", "Known frauds with this card: {value}.") with
        {
            Action = RuleAction.Block,
        },
        ["card_fraud_history"] = Rule("fraud", "card_known_frauds >= 1", "11", "Known frauds with this card: {value}."),
        ["customer_fraud_history"] = FraudHistory("customer", "with this account"),
        ["mailbox_fraud_history"] = FraudHistory("mailbox", "with this mailbox"),
        ["phone_fraud_history"] = FraudHistory("phone", "with this phone number"),
        ["device_fraud_history"] = FraudHistory("device", "on this device", "trusted_device"),
        ["address_fraud_history"] = FraudHistory("address", "with delivery to this address", "trusted_address"),
    };

    // Where more than three buyers meet, the counts take over, so that bystanders do not keep each other held.
    private static Dictionary<string, RuleOptions> Holds() => new()
    {
        ["card_still_held"] = Held("card", "with this card"),
        ["customer_still_held"] = Held("customer", "with this account"),
        ["mailbox_still_held"] = Held("mailbox", "with this mailbox"),
        ["device_still_held"] = Held("device", "on this device", "device_buyers_30d_with_this <= 3"),
        ["address_still_held"] = Held("address", "to this address",
            "ships_elsewhere and address_buyers_30d_with_this <= 3 and address_settled_payments <= 0"
            + " and not (trusted_address or card_open_holds >= 1)"),
    };

    // Customers mistype a code and try again, and they move house without telling their bank.
    private static Dictionary<string, RuleOptions> BankChecks() => new()
    {
        ["bank_authentication_failed"] = Rule(null, "authentication_failed >= 1",
            "if(is_declined >= 1 and ((own_card and own_device) or nothing_to_gain), 2, if(own_card, 8, 6.5))",
            "The buyer failed 3-D Secure."),
        ["bank_code_mismatch"] = Rule(null, "code_check_failed >= 1",
            "if(passed_3ds or own_card or is_declined >= 1, 2, 5.5)",
            "The bank says that the card's security code is wrong."),
        ["bank_address_mismatch"] = Rule(null, "address_check_failed >= 1",
            "if(passed_3ds or own_card, 1, if(code_check == \"match\", 2.3 + 0.4 * size_points, 5.5))",
            "The bank has another billing address for this card."),
    };

    // The provider sees a card in many shops, and the bank knows that it was reported.
    private static Dictionary<string, RuleOptions> ProviderEvidence() => new()
    {
        ["provider_highest_risk"] = Rule("provider", "provider_risk_highest >= 1", "9.5",
            "The payment provider gives this payment its highest risk level."),
        ["provider_elevated_risk"] = Rule("provider", "provider_risk_elevated >= 1", "3",
            "The payment provider rates the risk as elevated."),
        ["bank_fraud_decline"] = Rule("provider", "declined_as_fraud >= 1", "if(own_card and ships_home, 2, 8)",
            "The bank declined the card as lost, stolen or fraud ({decline_code})."),
        ["card_fraud_decline"] = AfterFraudDecline("card", "with this card"),
        ["customer_fraud_decline"] = AfterFraudDecline("customer", "with this account"),
        ["mailbox_fraud_decline"] = AfterFraudDecline("mailbox", "with this mailbox"),
        ["phone_fraud_decline"] = AfterFraudDecline("phone", "with this phone number", "30d"),
        ["device_fraud_decline"] = AfterFraudDecline("device", "on this device", "30d"),
        ["address_fraud_decline"] = AfterFraudDecline("address", "with delivery to this address", "30d"),
        ["ip_fraud_decline"] = AfterFraudDecline("ip", "from this IP address", "7d"),
    };

    // An account, mailbox or phone belongs to one person. Families, offices and stores share everything else.
    private static Dictionary<string, RuleOptions> Sharing() => new()
    {
        ["customer_many_cards"] = Count("sharing", "customer_reuse_score",
            "if(at_home or tries_another_card, customer_reuse_score - 2, 12)", "Many cards for one customer.",
            "not trusted_device"),
        ["mailbox_many_cards"] = Count("sharing", "mailbox_reuse_score",
            "if(at_home or tries_another_card, max(0, mailbox_cards_unusual - 2), 12.5)", "A reused mailbox.",
            "not trusted_device"),
        ["phone_many_cards"] = Count("sharing", "phone_reuse_score", "if(passed_3ds, 3, 10)", "A reused phone number.",
            "not (trusted_device or at_home or tries_another_card or phone_cards_30d_with_this == 1)",
            "phone_stranger_factor"),
        ["device_many_cards"] = Count("sharing", "device_reuse_score", "device_max_points", "A shared device.",
            "not (trusted_device or at_home or tries_another_card)", "device_stranger_factor"),
        ["address_many_cards"] = Count("sharing", "address_reuse_score", "address_max_points",
            "A shared delivery address.", "not (trusted_address or at_home or address_cards_30d_with_this == 1)",
            "address_stranger_factor * address_unverified_factor"),
        ["address_and_device_shared"] = Rule(
            null,
            "address_buyers_30d_with_this >= 3 and device_buyers_unusual >= 2 and ships_elsewhere"
            + " and not (trusted_address or trusted_device)",
            "0.5 * address_stranger_factor",
            "Besides the device, the delivery address is shared: {value} buyers used it within 30 days."),
        ["card_many_buyers"] = Count("sharing", "card_reuse_score", "if(passed_3ds or ships_to_cardholder, 2, 9)",
            "A shared card.", factor: "card_stranger_factor"),

        // The bank's checks say nothing here, because the card is the buyer's own.
        ["card_many_accounts"] = Rule(
            "sharing",
            "card_buyers_30d_with_this >= if(card_buyers_1h_with_this >= 4, 4, 5) and card_addresses_30d_with_this == 1"
            + " and not (own_card or trusted_address or (is_guest >= 1 and card_buyers_1d_with_this <= 2))",
            "if(passed_3ds, 8.5, 6.5) * card_stranger_factor",
            "{value} buyers share one card and one address, as when a welcome offer is used repeatedly."),
        ["ip_many_cards"] = Count("sharing", "ip_reuse_score", "ip_max_points", "A shared IP address.",
            "not (trusted_ip or trusted_device or nothing_to_gain or at_home or tries_another_card)",
            "ip_stranger_factor * ip_unverified_factor", slope: 4),
    };

    private static Dictionary<string, RuleOptions> Bursts() => new()
    {
        ["ring_new_accounts"] = Rule(
            "sharing",
            "ring_new_customers_1d_with_this >= 3"
            + " and (ring_has_few_cards or (pays_from_abroad and not billing_country == ip_country))"
            + " and not (passed_3ds or ships_to_cardholder or trusted_device or trusted_ip"
            + " or (address_buyers_30d_with_this >= 2 and not goods_diverted))",
            "if(ring_has_few_cards, min(7, 1 + ring_new_customers_1d_with_this), if(ships_to_billing, 1, 2.2))"
            + " * ip_stranger_factor",
            "{value} new customers of one day share devices, cards or an IP address."),
        ["network_many_cards"] = Crowd("network", "goods_diverted", "Many cards from one network."),
        ["bin_many_cards"] = Crowd("card_range", "goods_diverted or pays_from_abroad", "Many cards of one range."),
        ["network_many_gift_cards"] = Count("sharing", "network_gift_payments_unusual", "4",
            "Gift cards for many buyers from one network.",
            "buys_gift_cards and network_buyers_1d_with_this >= 3 and not (own_device or trusted_ip or trusted_device)",
            "coalesce(ip_stranger_factor, 1)"),
        ["shop_many_gift_cards"] = Count("sharing", "shop_gift_payments_unusual",
            "2 + crowd_growth * log(max(1, shop_gift_payments_unusual / 3))", "A run on gift cards.",
            "buys_gift_cards and coalesce(card_payments_30d, mailbox_gift_payments_30d) <= 0"),
        ["shop_many_new_buyers"] = Count("sharing", "shop_new_buyers_unusual / 2", "2.5", "A wave of new buyers.",
            "shop_new_buyers_10m >= 5 and new_buyer and pays_from_abroad and not passed_3ds"),
        ["card_many_orders"] = Count(
            "sharing",
            "card_purchases_unusual",
            "if(passed_3ds or ships_to_cardholder, 1,"
            + " 0.7 * card_purchases_unusual + log(max(0.5, amount_over_shop_median)))",
            "Many orders with one card.",
            "not (card_failures_1h >= 2 or own_device)"),
        ["card_repeated_risk"] = Rule(
            "sharing",
            "purchases_today >= 3 and (buys_gift_cards"
            + " or (ships_elsewhere and not own_address and (strange_device or address_check_failed >= 1)))"
            + " and not (passed_3ds or own_device or trusted_device or card_failures_1h >= 1)",
            "2 * log(purchases_today - 1.5)",
            "The buyer keeps ordering: {value} purchases within a day."),
    };

    private static Dictionary<string, RuleOptions> CardTests() => new()
    {
        ["device_card_testing"] = Rule(
            "declines",
            "device_failures_1h >= 5 and device_cards_1h_with_this >= 6"
            + " and device_failures_1h * 2 >= device_payments_1h"
            + " and (device_payments_10m >= 5 or device_buyers_1h_with_this <= 2)"
            + " and not (passed_3ds or own_card or trusted_device or device_familiar_share >= 0.2)",
            "10",
            "Cards are being tested: {value} payments on this device were declined within an hour.") with
        {
            Action = RuleAction.Block,
        },
        ["customer_card_testing"] = Verifications("customer", "with this account", "not own_card"),
        ["ip_card_testing"] = Verifications("ip", "from this IP address",
            "ip_failures_1h * 2 >= ip_payments_1h and not (own_card or trusted_ip or ip_allowed_buyers >= 8)"),
        ["mailbox_failed_orders"] = Rule(
            "declines",
            "declines_today + coalesce(is_declined, 0) >= if(amount_over_shop_median < 0.6, 3, 4)"
            + " and purchases_today >= 4 and is_missing(card) and not (trusted_device or tries_another_card)",
            "if(passed_3ds, 2, 7)",
            "The buyer keeps starting new orders: {value} payments were declined within a day."),
        ["shop_small_declines"] = Rule(
            "declines",
            "shop_similar_declines >= if(is_declined >= 1, 3, 4) and shop_similar_declines >= 0.6 * shop_similar_buyers"
            + " and newcomer",
            "if(passed_3ds or bystander, 2, 6.5) * no_outage_factor",
            "Possible card testing: {value} other new buyers were declined for about this amount within a day."),
    };

    private static Dictionary<string, RuleOptions> Declines() => new()
    {
        ["card_declines"] = Declined("card", "A card that keeps failing."),
        ["customer_declines"] = Declined("customer", "A customer whose payments keep failing."),
        ["mailbox_declines"] = Declined("mailbox", "A mailbox whose payments keep failing."),
        ["device_declines"] = Declined("device", "A device whose payments keep failing."),
        ["network_declines"] = Testing("network", "Possible card testing from one network."),
        ["bin_declines"] = Testing("card_range", "Possible card testing in one range."),
        ["shop_declines"] = Count(
            "declines",
            "shop_failures_unusual",
            "if(like_a_card_test, 6, if(like_the_declines, 2, 0))",
            "Possible card testing across the shop.",
            "newcomer and (shop_failures_10m >= 3 or (amount_over_shop_median < 0.1 and shop_failures_3h >= 3))",
            "no_outage_factor",
            slope: 6),
    };

    // Each of these is common among genuine customers, so it takes several, or a large order, to hold a payment.
    private static Dictionary<string, RuleOptions> Orders() => new()
    {
        ["customer_takeover"] = Takeover("ships_elsewhere and not own_address", "1.5", "goods to a new address"),
        ["customer_takeover_gift_cards"] = Takeover("buys_gift_cards", "1.8", "gift cards"),
        ["customer_new_address"] = Rule(
            "goods",
            "buyer_is_new <= 0 and is_missing(device) and is_missing(ip) and ships_elsewhere"
            + " and not (own_address or trusted_address)",
            "min(4, max(0, 1.7 + 1.2 * splurge_points - takeover_doubt))",
            "A returning customer orders goods to a new address, and neither device nor IP address is known."),
        ["customer_large_amount"] = Rule(
            "goods",
            "amount_over_customer_habit >= 4 and amount_over_shop_median >= 2"
            + " and (device_known_days < 2 or card_known_days < 2)",
            "min(2.5, log(amount_over_customer_habit))",
            "The customer pays {value} times their usual amount."),
        ["order_sent_elsewhere"] = Rule(
            "goods",
            "ships_elsewhere and (new_buyer or card_known_days < 2) and not trusted_address",
            "min(3.2, 0.9 + size_points)",
            "Goods for {amount} do not go to the billing address, and the buyer has no history with this card."),
        ["order_gift_cards"] = Rule("goods", "buys_gift_cards and not own_card",
            "min(3.5, 2.2 + 0.5 * size_points)", "Gift cards are bought with a card that is new here."),
        ["order_at_night"] = Rule("goods",
            "amount_over_shop_median >= 3 and hour_of_day >= 1 and hour_of_day <= 5 and new_buyer",
            "min(3.3, 2.2 * log(amount_over_shop_median))", "A new buyer spends {amount} at night."),
        ["order_from_abroad"] = Rule("location", "pays_from_abroad",
            "if(passed_3ds, 0.5, if(billing_country == ip_country, 1, 1.8))",
            "The card is from {card_country}, but the IP address is in {ip_country}."),
        ["order_through_proxy"] = Rule("location", "ip_is_proxy >= 1 and not trusted_ip", "1.5",
            "The IP address belongs to a proxy, VPN or hosting provider."),
        ["customer_travel"] = Rule("location", "customer_travel_kmh_1d >= 1000 and customer_travel_km_1d >= 1500", "2",
            "The customer would have had to travel {customer_travel_km_1d} km at {value} km/h."),
        ["order_prepaid_card"] = Rule(null, "card_is_prepaid >= 1 and not own_card", "if(buys_gift_cards, 2, 0.8)",
            "The card is prepaid."),
        ["order_disposable_email"] = Rule(null, "email_is_disposable >= 1", "1.8",
            "The e-mail address is at {email_domain}, which is a disposable domain."),

        // Clothing customers commonly return half of what they buy.
        ["customer_refunds"] = Rule(null, "customer_refunds_365d >= 3 and customer_refund_share_365d >= 0.9", "9",
            "The customer returned nearly everything, in {value} refunds within a year."),
    };

    private static Dictionary<string, RuleOptions> Trust() => new()
    {
        ["trust_authenticated"] = Rule("verified", "passed_3ds", "-2", "The buyer passed 3-D Secure."),
        ["trust_billing_address"] = Rule(
            "verified",
            "nothing_to_gain and not (code_check_failed >= 1 or authentication_failed >= 1)",
            "-1",
            "The goods go to the billing address, which the bank has confirmed."),
        ["trust_own_device"] = Returning("own_device", "device"),
        ["trust_own_card"] = Returning("own_card", "card"),
        ["trust_own_address"] = Returning("own_address", "address"),
        ["trust_known_place"] = KnownPlace(
            "trusted_address or address_established_buyers >= 5"
            + " or (address_buyers_30d_with_this >= 3 and address_familiar_share >= 0.2)",
            "The address is known to be shared, such as that of a store, office or campus."),
        ["trust_staff"] = KnownPlace("trusted_device or trusted_ip", "The order comes from the shop's premises."),
    };

    // One fraud says little about a device or address that many people use.
    private static RuleOptions FraudHistory(string identifier, string where, string? trusted = null) => Rule(
        "fraud",
        $"{identifier}_known_frauds >= 1" + (trusted is null ? "" : $" and not {trusted}"),
        $"max(4.5, 9 - {identifier}_fraud_age_days / 45)" + (trusted is null ? ""
            : $" * if(max({identifier}_buyers_30d_with_this, {identifier}_established_buyers)"
                + $" > 4 * {identifier}_known_frauds, {identifier}_stranger_factor, 1)"),
        $"Known frauds {where}: {{value}}.");

    // The owner of a misused account can still pay from their own device, and a retry is no new attempt at fraud.
    private static RuleOptions Held(string identifier, string where, string? condition = null) => Rule(
        "held",
        $"{identifier}_open_holds >= 1" + (condition is null ? "" : $" and {condition}") + " and not hold_is_excused",
        "3",
        $"Recent purchases {where} that were stopped and have not been cleared: {{value}}.");

    // Whoever takes over an account gets its saved card, but not the card's security code.
    private static RuleOptions Takeover(string goods, string points, string text) => Rule(
        "goods",
        $"strange_device and {goods} and not trusted_address",
        $"min(4, {points} + 1.3 * splurge_points - takeover_doubt)",
        $"A returning customer orders {text} from a device that is not known as theirs.");

    private static RuleOptions Returning(string condition, string what) => Rule(
        "returning",
        condition == "own_device"
            ? condition
            : $"{condition} and not goods_diverted and (shipping_differs == 0 or is_missing(device))",
        "-loyalty_points",
        $"The customer has used this {what} before, without a fraud.");

    private static RuleOptions KnownPlace(string condition, string text) => Rule(
        "verified",
        $"({condition}) and not failed_a_check",
        "-1.5",
        text);

    private static RuleOptions Declined(string identifier, string text) => Count(
        "declines",
        $"{identifier}_decline_score",
        "if(declines_are_excused, 2, 7)",
        text,
        "not trusted_device",
        "no_outage_factor");

    // Bystanders share a network or card range, so its declines count only while they last.
    private static RuleOptions Testing(string identifier, string text) => Count(
        "declines",
        $"{identifier}_failures_unusual",
        "if(passed_3ds, 2, 8)",
        text,
        $"newcomer and {identifier}_failures_3h >= 1",
        "no_outage_factor",
        slope: 4);

    // Volume alone is what a campaign brings, so it counts only beside something that a thief would do.
    private static RuleOptions Crowd(string identifier, string sign, string text) => Count(
        "sharing",
        $"{identifier}_reuse_score",
        $"if(amount_over_shop_median < 0.1, 5.8, 2 + crowd_growth * log(max(1, {identifier}_reuse_score / 2)))",
        text,
        $"({sign} or (amount_over_shop_median < 0.1 and new_buyer))"
        + " and not (passed_3ds or own_device or trusted_ip or trusted_device or like_a_workplace)",
        "ip_stranger_factor",
        slope: 4);

    // An owner may try a saved card that they have reported. One decline says little about what many buyers share.
    private static RuleOptions AfterFraudDecline(string identifier, string where, string? sharedWithin = null) => Rule(
        "provider",
        $"{identifier}_fraud_declines >= 1" + (sharedWithin is null ? ""
            : $" and {identifier}_buyers_{sharedWithin}_with_this <= 3 * {identifier}_fraud_declines"
                + " and not (trusted_device or trusted_ip or trusted_address)"),
        "if((own_address and ships_home) or (own_card and own_device), 2, 7)",
        $"Payments {where} that the bank declined as lost, stolen or fraud within a week: {{value}}.");

    // Without goods, there is nothing to hold. Only a block keeps the bank's answer from the tester.
    private static RuleOptions Verifications(string identifier, string where, string condition) => Rule(
        "declines",
        $"{identifier}_failures_1h >= 4 and {identifier}_cards_1h_with_this >= 5 and amount == 0 and {condition}",
        "10",
        $"Cards are being tested without a purchase: {{value}} were declined {where} within an hour.") with
    {
        Action = RuleAction.Block,
    };

    // The points grow with how unusual a count is, from where chance stops explaining it.
    private static RuleOptions Count(
        string group,
        string unusual,
        string maxPoints,
        string text,
        string? condition = null,
        string? factor = null,
        int slope = 3) => Rule(
        group,
        $"{unusual} >= 2" + (condition is null ? "" : $" and {condition}"),
        $"min({maxPoints}, {slope} * ({unusual} - 1.25))" + (factor is null ? "" : $" * {factor}"),
        $"{text} {{unusual}}");

    private static RuleOptions Rule(string? group, string when, string points, string text) =>
        new() { When = when, Points = points, Group = group, Text = text };
}
